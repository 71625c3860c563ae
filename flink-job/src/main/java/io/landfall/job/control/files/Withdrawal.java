package io.landfall.job.control.files;

import io.landfall.contract.layout.FileRef;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of a file that should not have come. It stays when everything else of the file is removed.
 *
 * @param file the generation that withdraws all older ones
 * @param reason who withdrew it, and why
 * @param at when
 * @param erased when copies and rows of the older generations were removed
 */
public record Withdrawal(FileRef file, String reason, Instant at, Optional<Instant> erased) {}
