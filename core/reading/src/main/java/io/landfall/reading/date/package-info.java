/** The date that a file is "as of", from its rows, its title, or the name of its sheet, file or folder. */
@NullMarked
package io.landfall.reading.date;

import org.jspecify.annotations.NullMarked;
