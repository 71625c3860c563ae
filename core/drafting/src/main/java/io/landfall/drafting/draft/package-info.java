/** Contracts that are proposed from files. */
@NullMarked
package io.landfall.drafting.draft;

import org.jspecify.annotations.NullMarked;
