package io.landfall.deployer.status;

/**
 * A dataset whose files wait on HDFS.
 *
 * @param since when it was paused, as its marker says
 * @param by who paused it; external text
 */
public record PausedDataset(String dataset, String since, String by) {}
