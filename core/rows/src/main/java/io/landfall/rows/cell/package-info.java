/** The cells of a stored file, as it came and as people have corrected it. */
@NullMarked
package io.landfall.rows.cell;

import org.jspecify.annotations.NullMarked;
