/** XLSX workbooks. */
@NullMarked
package io.landfall.format.xlsx;

import org.jspecify.annotations.NullMarked;
