/** The rows, files and parameters that a report is calculated from. */
@NullMarked
package io.landfall.report.query.source;

import org.jspecify.annotations.NullMarked;
