/** Figures of a file, and their comparison with those of earlier files. */
@NullMarked
package io.landfall.engine.unusual;

import org.jspecify.annotations.NullMarked;
