/** Reads a file to its end, and finds its tables, their ranges and its companions. */
@NullMarked
package io.landfall.rows.inspection;

import org.jspecify.annotations.NullMarked;
