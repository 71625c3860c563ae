package io.landfall.reading.decision;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a layout depends on, beside the file.
 *
 * @param declared whether a text is a value of a column, or a missing one, as the contract declares it
 */
public record Terms(DatasetContract contract, Decisions decisions, Function<Column, Predicate<String>> declared) {}
