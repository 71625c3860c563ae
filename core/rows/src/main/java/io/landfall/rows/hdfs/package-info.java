/** Landfall's files on HDFS. */
@NullMarked
package io.landfall.rows.hdfs;

import org.jspecify.annotations.NullMarked;
