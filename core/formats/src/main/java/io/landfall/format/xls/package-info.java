/** Workbooks of Excel 97 to 2003. */
@NullMarked
package io.landfall.format.xls;

import org.jspecify.annotations.NullMarked;
