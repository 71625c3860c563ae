/** The SQL of totals, which PostgreSQL and Spark both read. */
@NullMarked
package io.landfall.totals.query;

import org.jspecify.annotations.NullMarked;
