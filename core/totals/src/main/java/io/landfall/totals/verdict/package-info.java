/** What the limits of a contract found in a run. The SQL step computes it; all others only read it. */
@NullMarked
package io.landfall.totals.verdict;

import org.jspecify.annotations.NullMarked;
