/** How one file writes its table, and what a person must decide about it. */
@NullMarked
package io.landfall.contract.reading;

import org.jspecify.annotations.NullMarked;
