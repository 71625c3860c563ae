/** The rules by which each column of a dataset is added up. */
@NullMarked
package io.landfall.contract.internal.total;

import org.jspecify.annotations.NullMarked;
