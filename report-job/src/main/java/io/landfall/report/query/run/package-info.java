/** The tables of a report about recorded runs: phases, events and results. */
@NullMarked
package io.landfall.report.query.run;

import org.jspecify.annotations.NullMarked;
