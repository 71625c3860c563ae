/** Figures: formulas over the totals of a run, a period or a group. */
@NullMarked
package io.landfall.totals.figure;

import org.jspecify.annotations.NullMarked;
