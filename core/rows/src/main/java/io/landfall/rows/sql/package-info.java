/** The SQL of contracts, which goes over the typed rows of a file in a process of its own. */
@NullMarked
package io.landfall.rows.sql;

import org.jspecify.annotations.NullMarked;
