/** Finds the delimiter and the header, and matches the header with the columns of a contract. */
@NullMarked
package io.landfall.reading.header;

import org.jspecify.annotations.NullMarked;
