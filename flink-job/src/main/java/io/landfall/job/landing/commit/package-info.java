/** Commits the changes of datasets, and keeps the ledger in step with them. */
@NullMarked
package io.landfall.job.landing.commit;

import org.jspecify.annotations.NullMarked;
