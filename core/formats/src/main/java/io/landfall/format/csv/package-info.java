/** Delimited text: where its records and fields are. */
@NullMarked
package io.landfall.format.csv;

import org.jspecify.annotations.NullMarked;
