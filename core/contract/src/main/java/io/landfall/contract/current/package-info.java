/** Which rows of a dataset count now, for all readers. */
@NullMarked
package io.landfall.contract.current;

import org.jspecify.annotations.NullMarked;
