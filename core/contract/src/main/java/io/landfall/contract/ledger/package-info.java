/** The ledger: the final result of every file, with proof. */
@NullMarked
package io.landfall.contract.ledger;

import org.jspecify.annotations.NullMarked;
