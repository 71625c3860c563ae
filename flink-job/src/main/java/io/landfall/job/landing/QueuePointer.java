package io.landfall.job.landing;

import java.util.Optional;

/**
 * What stands in the queue for a landed unit.
 *
 * @param manifest the unit's manifest, below the HDFS root
 * @param splits how many the manifest has, so that the JobManager need not read it; releases before 1.3 wrote none
 */
public record QueuePointer(String manifest, Optional<Integer> splits) {}
