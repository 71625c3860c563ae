/** Copies files from the inbox to HDFS, and clears the inbox. */
@NullMarked
package io.landfall.job.landing.copy;

import org.jspecify.annotations.NullMarked;
