/** The numbers in the workbook of a report, and how they differ between two reports. */
@NullMarked
package io.landfall.bot.report.figure;

import org.jspecify.annotations.NullMarked;
