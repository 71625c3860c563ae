/** Reads stored Parquet back in blocks, hashes its rows, and summarises them by month. */
@NullMarked
package io.landfall.rows.stored;

import org.jspecify.annotations.NullMarked;
