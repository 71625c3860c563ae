/** Finds how a column writes numbers and dates. */
@NullMarked
package io.landfall.engine.layout.spelling;

import org.jspecify.annotations.NullMarked;
