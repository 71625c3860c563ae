/** The generations of files: looks them up in the queue and the ledger, and writes the ledger. */
@NullMarked
package io.landfall.job.landing.history;

import org.jspecify.annotations.NullMarked;
