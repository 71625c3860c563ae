/** Contracts that are proposed from files. */
@NullMarked
package io.landfall.engine.draft;

import org.jspecify.annotations.NullMarked;
