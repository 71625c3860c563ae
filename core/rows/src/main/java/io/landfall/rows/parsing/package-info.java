/** Ranges of landed files, read into batches of byte slices. */
@NullMarked
package io.landfall.rows.parsing;

import org.jspecify.annotations.NullMarked;
