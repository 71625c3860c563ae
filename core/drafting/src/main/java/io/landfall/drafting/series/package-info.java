/** The fourth step of a draft: how the files relate, by their dates, senders and key. */
@NullMarked
package io.landfall.drafting.series;

import org.jspecify.annotations.NullMarked;
