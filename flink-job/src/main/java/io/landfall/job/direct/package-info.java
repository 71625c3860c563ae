/** The job's stages in one process, without Flink, Kafka and HDFS. */
@NullMarked
package io.landfall.job.direct;

import org.jspecify.annotations.NullMarked;
