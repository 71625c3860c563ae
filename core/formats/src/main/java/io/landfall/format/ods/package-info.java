/** OpenDocument spreadsheets. */
@NullMarked
package io.landfall.format.ods;

import org.jspecify.annotations.NullMarked;
