/** The contestant that reads workbooks with calamine and Polars. */
@NullMarked
package io.landfall.bench.calamine;

import org.jspecify.annotations.NullMarked;
