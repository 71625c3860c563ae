/** Parquet parts for good and bad rows. */
@NullMarked
package io.landfall.engine.storage;

import org.jspecify.annotations.NullMarked;
