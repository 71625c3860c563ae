/** Finds how a file writes its table: a pure function of its cells, the contract and people's answers. */
@NullMarked
package io.landfall.engine.layout;

import org.jspecify.annotations.NullMarked;
