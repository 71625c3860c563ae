/** Runs work that waits for HDFS outside the thread of a task. */
@NullMarked
package io.landfall.job.blocking;

import org.jspecify.annotations.NullMarked;
