/** The tables of a report about totals: by period, sender, line and file. */
@NullMarked
package io.landfall.report.query.total;

import org.jspecify.annotations.NullMarked;
