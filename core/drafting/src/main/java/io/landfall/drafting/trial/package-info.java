/** What a contract makes of a file, without storing anything. */
@NullMarked
package io.landfall.drafting.trial;

import org.jspecify.annotations.NullMarked;
