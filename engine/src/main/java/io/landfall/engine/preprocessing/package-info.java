/** The contract's steps between validation and storage. */
@NullMarked
package io.landfall.engine.preprocessing;

import org.jspecify.annotations.NullMarked;
