package io.landfall.contract.source;

import java.time.Instant;
import java.time.LocalDate;

/**
 * What somebody wants to have from an API.
 *
 * @param from first day
 * @param to last day
 * @param by who asked
 * @param at when; answers that are newer count
 */
public record FetchOrder(LocalDate from, LocalDate to, String by, Instant at) {}
