package io.landfall.contract.schedule;

import java.time.Instant;

/**
 * A file whose rows count.
 *
 * @param name path below the dataset's folder
 * @param at when it arrived
 */
public record ArrivedFile(String name, Instant at) {}
