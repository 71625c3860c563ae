/** Marks the parts of a contract that may change while a period is closed. */
@NullMarked
package io.landfall.contract.internal.closing;

import org.jspecify.annotations.NullMarked;
