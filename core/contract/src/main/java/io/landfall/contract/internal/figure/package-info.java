/** Figures: formulas over the totals of a run, a period or a group. */
@NullMarked
package io.landfall.contract.internal.figure;

import org.jspecify.annotations.NullMarked;
