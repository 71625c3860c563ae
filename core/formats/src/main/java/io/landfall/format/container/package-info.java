/** Compressed files and archives: gzip, bzip2, zstd and zip. */
@NullMarked
package io.landfall.format.container;

import org.jspecify.annotations.NullMarked;
