/** Hashes of keys in bounded memory, and the search for keys that several splits of a file have. */
@NullMarked
package io.landfall.rows.key;

import org.jspecify.annotations.NullMarked;
