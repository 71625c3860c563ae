/** Encodes columns as pages of Parquet. */
@NullMarked
package io.landfall.engine.storage.encoding;

import org.jspecify.annotations.NullMarked;
