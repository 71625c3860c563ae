/** Finds a value in a file of any format, without a layout. */
@NullMarked
package io.landfall.format.search;

import org.jspecify.annotations.NullMarked;
