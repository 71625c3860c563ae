/** HDFS over plain HTTP, without a Hadoop client. */
@NullMarked
package io.landfall.contract.hdfs;

import org.jspecify.annotations.NullMarked;
