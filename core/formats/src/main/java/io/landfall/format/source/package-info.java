/** The original content of files, and limits for its decompression. */
@NullMarked
package io.landfall.format.source;

import org.jspecify.annotations.NullMarked;
