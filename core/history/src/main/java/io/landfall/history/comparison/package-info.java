/** Compares and adds up the stored rows of versions. Everything in memory is a cache of the Parquet parts. */
@NullMarked
package io.landfall.history.comparison;

import org.jspecify.annotations.NullMarked;
