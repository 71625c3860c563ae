/** {@code ./landfall combine} beside DuckDB, as whole processes. */
@NullMarked
package io.landfall.bench.combine;

import org.jspecify.annotations.NullMarked;
