/** Landfall's files on HDFS. */
@NullMarked
package io.landfall.engine.hdfs;

import org.jspecify.annotations.NullMarked;
