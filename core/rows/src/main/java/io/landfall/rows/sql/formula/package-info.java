/** Translates formulas into the SQL of DuckDB. No text of a formula gets there but as a quoted value or a known name. */
@NullMarked
package io.landfall.rows.sql.formula;

import org.jspecify.annotations.NullMarked;
