/** What all parts know of deleted datasets. */
@NullMarked
package io.landfall.contract.internal.deletion;

import org.jspecify.annotations.NullMarked;
