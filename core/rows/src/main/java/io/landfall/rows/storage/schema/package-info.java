/** The columns of parts, and samples of rows as these columns hold them. */
@NullMarked
package io.landfall.rows.storage.schema;

import org.jspecify.annotations.NullMarked;
