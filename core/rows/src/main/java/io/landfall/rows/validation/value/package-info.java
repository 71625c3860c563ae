/** Parsers and patterns for single values: numbers, times and texts. */
@NullMarked
package io.landfall.rows.validation.value;

import org.jspecify.annotations.NullMarked;
