/** Parquet files. */
@NullMarked
package io.landfall.format.parquet;

import org.jspecify.annotations.NullMarked;
