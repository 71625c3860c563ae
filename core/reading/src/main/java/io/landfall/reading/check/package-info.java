/** The checks of a file, as far as they do not come from the search for its layout. */
@NullMarked
package io.landfall.reading.check;

import org.jspecify.annotations.NullMarked;
