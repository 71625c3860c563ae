/** Keeps each target equal to the ledger, and reports what is late or refused. */
@NullMarked
package io.landfall.publish.ledger;

import org.jspecify.annotations.NullMarked;
