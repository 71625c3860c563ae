/** Typed values and rejected rows, by the contract's rules. */
@NullMarked
package io.landfall.rows.validation;

import org.jspecify.annotations.NullMarked;
