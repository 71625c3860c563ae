/** Encodes columns as pages of Parquet. */
@NullMarked
package io.landfall.rows.storage.encoding;

import org.jspecify.annotations.NullMarked;
