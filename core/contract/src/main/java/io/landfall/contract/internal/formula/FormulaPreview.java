package io.landfall.contract.internal.formula;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a column, rule or limit gives for the last file of a dataset. It has either a mistake or a result.
 *
 * @param file the file's name; empty if the dataset has none
 * @param parameters those of the file, by the names that formulas can use
 */
public record FormulaPreview(
        String file, Map<String, String> parameters, Optional<Mistake> mistake, Optional<Result> result) {
    /** Where the job writes the preview that a command asked for, below the HDFS root. */
    public static String path(String commandId) {
        return Layout.COMMANDS + "/" + FileRef.idOf("command", commandId) + "/preview.json";
    }

    /**
     * A mistake and its place.
     *
     * @param subject a column's name, or {@code rule:1} for the first rule
     * @param formula the text that has it; empty if no single one has
     * @param offset in that text, in UTF-16 units from 0
     */
    public record Mistake(String subject, String formula, int offset, int length, Message message) {}

    /**
     * The values.
     *
     * @param type what the formula gives, as the edit {@code type} takes it; empty for all else
     * @param headers titles of the inputs, and last that of the result
     * @param rows the first ones; rows that break a rule or were changed go before others. A figure has one, with its value
     * @param before the column before its spikes are mended, or the first input that is a number
     * @param after the result, if it is a number
     * @param hasTime whether series and spans are over seconds; else they are over numbers of rows
     * @param bounds those of the limit in this file
     */
    public record Result(
            String type,
            List<String> headers,
            List<Row> rows,
            Counts counts,
            List<Point> before,
            List<Point> after,
            boolean hasTime,
            List<Span> phases,
            List<Exceedance> exceedances,
            List<Double> bounds) {}

    /** A row of the file, with a text for each header. */
    public record Row(long number, List<String> values) {}

    /** Of all rows: those without a result, those that break the rule, and mended ones. */
    public record Counts(long rows, long empty, long broken, long changed) {}

    /** The extremes of neighbouring rows, at the time of the first. */
    public record Point(double at, double min, double max) {}

    /** A phase, from its first row to its last. */
    public record Span(String name, double from, double to) {}

    /** Readings beyond the limit. */
    public record Exceedance(double from, double to, double peakAt, double peak) {}
}
