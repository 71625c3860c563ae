/** Verbs for contracts. */
@NullMarked
package io.landfall.cli.contracts;

import org.jspecify.annotations.NullMarked;
