/** The generations of files: looks them up in the queue and the ledger. */
@NullMarked
package io.landfall.job.landing.generation;

import org.jspecify.annotations.NullMarked;
