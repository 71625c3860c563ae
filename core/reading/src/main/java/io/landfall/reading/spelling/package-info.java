/** Finds how a column writes numbers and dates. */
@NullMarked
package io.landfall.reading.spelling;

import org.jspecify.annotations.NullMarked;
