/** Hashes of keys in bounded memory, and the search for keys that several splits of a file have. */
@NullMarked
package io.landfall.engine.key;

import org.jspecify.annotations.NullMarked;
