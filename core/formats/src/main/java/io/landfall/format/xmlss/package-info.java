/** Excel's XML Spreadsheet 2003. */
@NullMarked
package io.landfall.format.xmlss;

import org.jspecify.annotations.NullMarked;
