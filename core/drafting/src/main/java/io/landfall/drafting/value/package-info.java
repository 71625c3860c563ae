/** The first step of a draft: what the values of one column have in common, and its type and name. */
@NullMarked
package io.landfall.drafting.value;

import org.jspecify.annotations.NullMarked;
