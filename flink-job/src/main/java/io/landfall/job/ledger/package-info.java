/** Commits the changes of datasets, and keeps the ledger in step with them. */
@NullMarked
package io.landfall.job.ledger;

import org.jspecify.annotations.NullMarked;
