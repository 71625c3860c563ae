/** Parquet parts for good and bad rows. */
@NullMarked
package io.landfall.rows.storage;

import org.jspecify.annotations.NullMarked;
