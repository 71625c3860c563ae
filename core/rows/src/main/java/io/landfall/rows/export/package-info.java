/** Joins the stored parts of many files into one Parquet file, for an export. */
@NullMarked
package io.landfall.rows.export;

import org.jspecify.annotations.NullMarked;
