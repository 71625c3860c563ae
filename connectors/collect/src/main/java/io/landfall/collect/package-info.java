/** The collector: asks APIs for rows, keeps their answers on HDFS, and hands them to the streaming job. */
@NullMarked
package io.landfall.collect;

import org.jspecify.annotations.NullMarked;
