/** Finds values above the header by the words around them. */
@NullMarked
package io.landfall.reading.title;

import org.jspecify.annotations.NullMarked;
