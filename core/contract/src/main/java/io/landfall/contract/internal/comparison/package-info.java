/** Compares two contracts of a dataset: which rows and closed periods a change of settings affects. */
@NullMarked
package io.landfall.contract.internal.comparison;

import org.jspecify.annotations.NullMarked;
