/** Finds in a file what the marks of its contract describe. */
@NullMarked
package io.landfall.reading.mark;

import org.jspecify.annotations.NullMarked;
