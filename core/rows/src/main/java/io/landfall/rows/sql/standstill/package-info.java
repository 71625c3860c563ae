/** The rule that finds where a channel is frozen. It sees only readings, and knows no SQL. */
@NullMarked
package io.landfall.rows.sql.standstill;

import org.jspecify.annotations.NullMarked;
