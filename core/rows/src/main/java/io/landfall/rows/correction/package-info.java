/** Keeps corrected rows with their records when a file is read in another way. */
@NullMarked
package io.landfall.rows.correction;

import org.jspecify.annotations.NullMarked;
