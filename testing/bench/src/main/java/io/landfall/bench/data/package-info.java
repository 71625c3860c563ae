/** The data of the benchmark: generated from a seed, with a description of their contents beside them. */
@NullMarked
package io.landfall.bench.data;

import org.jspecify.annotations.NullMarked;
