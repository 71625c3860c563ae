/** The target Cassandra: one row for each key. */
@NullMarked
package io.landfall.publish.cassandra;

import org.jspecify.annotations.NullMarked;
