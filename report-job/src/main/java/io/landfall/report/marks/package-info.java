/** Turns marks in people's words into the placeholders, results and charts that the fillers of Word and Excel know. */
@NullMarked
package io.landfall.report.marks;

import org.jspecify.annotations.NullMarked;
