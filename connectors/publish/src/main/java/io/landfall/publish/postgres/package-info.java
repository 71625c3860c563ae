/** The target PostgreSQL: a table for each dataset. */
@NullMarked
package io.landfall.publish.postgres;

import org.jspecify.annotations.NullMarked;
