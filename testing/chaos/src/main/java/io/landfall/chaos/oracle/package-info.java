/** Compares what a system stored and published with what it was given. */
@NullMarked
package io.landfall.chaos.oracle;

import org.jspecify.annotations.NullMarked;
