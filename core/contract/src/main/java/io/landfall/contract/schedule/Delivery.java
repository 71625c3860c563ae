package io.landfall.contract.schedule;

import java.time.Instant;
import java.time.LocalDate;

/**
 * The files of some days that are expected together.
 *
 * @param from first day
 * @param to last day
 * @param due when they must be there
 * @param dueBefore when those of the delivery before had to be there
 */
public record Delivery(LocalDate from, LocalDate to, Instant due, Instant dueBefore) {}
