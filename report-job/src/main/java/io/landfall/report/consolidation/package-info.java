/** The report of a fixed form, in the layout of its senders or of an empty workbook. */
@NullMarked
package io.landfall.report.consolidation;

import org.jspecify.annotations.NullMarked;
