/** Keeps amounts of different currencies, and quantities of different units, apart in totals. */
@NullMarked
package io.landfall.contract.total;

import org.jspecify.annotations.NullMarked;
