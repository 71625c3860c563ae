/** Validated rows in batches of typed columns, and the rows that were rejected. */
@NullMarked
package io.landfall.rows.batch;

import org.jspecify.annotations.NullMarked;
