/** Finds how a file writes its table: a pure function of its cells, the contract and people's answers. */
@NullMarked
package io.landfall.reading.layout;

import org.jspecify.annotations.NullMarked;
