/** What all sources leave on HDFS: inputs for the job, and notes about obstacles. */
@NullMarked
package io.landfall.collect.handover;

import org.jspecify.annotations.NullMarked;
