/** Fills a form's Excel template. */
@NullMarked
package io.landfall.report.excel;

import org.jspecify.annotations.NullMarked;
