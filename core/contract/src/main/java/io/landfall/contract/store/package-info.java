/** The contracts that are in force, with their history. */
@NullMarked
package io.landfall.contract.store;

import org.jspecify.annotations.NullMarked;
