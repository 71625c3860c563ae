/** Formulas, steps, rules and limits, as a contract declares them. */
@NullMarked
package io.landfall.contract.internal.formula;

import org.jspecify.annotations.NullMarked;
