/** The contestants in Python: Polars, with calamine for workbooks. */
@NullMarked
package io.landfall.bench.polars;

import org.jspecify.annotations.NullMarked;
