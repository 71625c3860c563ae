/** Typed values and rejected rows, by the contract's rules. */
@NullMarked
package io.landfall.engine.validation;

import org.jspecify.annotations.NullMarked;
