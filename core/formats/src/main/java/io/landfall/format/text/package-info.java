/** Detects charsets and converts text to UTF-8. */
@NullMarked
package io.landfall.format.text;

import org.jspecify.annotations.NullMarked;
