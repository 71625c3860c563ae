/** Commits changes of the history, one at a time for each dataset, and recovers from an interrupted commit. */
@NullMarked
package io.landfall.job.ledger;

import org.jspecify.annotations.NullMarked;
