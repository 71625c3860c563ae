/**
 * Readers of file formats, with a package for each. {@link Formats} creates the reader for the format that a
 * contract declares.
 */
@NullMarked
package io.landfall.format;

import org.jspecify.annotations.NullMarked;
