/** The words that give cells and headers a meaning. */
@NullMarked
package io.landfall.contract.internal.words;

import org.jspecify.annotations.NullMarked;
