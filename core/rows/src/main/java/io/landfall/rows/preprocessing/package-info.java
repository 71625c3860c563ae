/** The contract's steps between validation and storage. */
@NullMarked
package io.landfall.rows.preprocessing;

import org.jspecify.annotations.NullMarked;
