/** Changes the documents of contracts, and keeps their comments. */
@NullMarked
package io.landfall.contract.edit;

import org.jspecify.annotations.NullMarked;
