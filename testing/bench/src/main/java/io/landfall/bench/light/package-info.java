/** Measures what a small installation costs: its start, its first report, its memory and its idle time. */
@NullMarked
package io.landfall.bench.light;

import org.jspecify.annotations.NullMarked;
