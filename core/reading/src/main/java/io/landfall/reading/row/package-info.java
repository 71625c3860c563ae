/** Separates the rows of a table from totals, headings and remarks. */
@NullMarked
package io.landfall.reading.row;

import org.jspecify.annotations.NullMarked;
