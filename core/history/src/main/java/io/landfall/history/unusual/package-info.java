/** Figures of a file, and their comparison with those of earlier files. */
@NullMarked
package io.landfall.history.unusual;

import org.jspecify.annotations.NullMarked;
