/** Writes the numbered changes of a dataset, and keeps what a commit leaves to be done. */
@NullMarked
package io.landfall.job.ledger.log;

import org.jspecify.annotations.NullMarked;
