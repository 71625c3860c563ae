/** Makes the ledger entries that follow from a change of the history. */
@NullMarked
package io.landfall.job.ledger.entry;

import org.jspecify.annotations.NullMarked;
