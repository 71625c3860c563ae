/** Small queries over JDBC. Internal: it may change in any release. */
@NullMarked
package io.landfall.totals.jdbc;

import org.jspecify.annotations.NullMarked;
