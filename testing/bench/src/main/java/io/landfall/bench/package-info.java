/** The benchmark: Landfall and other programs on the same data, with the same rules and checked results. */
@NullMarked
package io.landfall.bench;

import org.jspecify.annotations.NullMarked;
