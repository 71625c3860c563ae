package io.landfall.engine.draft;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.draft.ColumnDraft.DeclaredType;
import io.landfall.engine.draft.ColumnDraft.Values;
import io.landfall.format.record.ShortestDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides on the types of a file's columns. One column may have some wrong values without losing its type. */
final class ColumnTypes {
    private static final String DEFAULT_TIMESTAMP = "yyyy-MM-dd'T'HH:mm:ss";
    private static final String DEFAULT_DATE = "yyyy-MM-dd";
    private static final String DEFAULT_TIME = "HH:mm:ss";
    private static final int FEW = 10;

    /** Whole numbers between 2001 and 2039, read as milliseconds since 1970, are nearly always times. */
    private static final double LEAST_MILLIS = 1.0e12;

    private static final double MOST_MILLIS = 2.2e12;
    private static final int LONGEST_SHOWN = 40;

    private final boolean typed;
    private final Questions questions;
    private Optional<Boolean> monthFirst = Optional.empty();

    ColumnTypes(FileFormat format, Questions questions) {
        this.typed = format == FileFormat.PARQUET || format == FileFormat.AVRO || format == FileFormat.XLSX;
        this.questions = questions;
    }

    /** A type with a remark for people. */
    record Decision(DeclaredType type, String remark, Values values) {
        private Decision(DeclaredType type, String remark) {
            this(type, remark, Values.ANY);
        }
    }

    /** Words in place of numbers and dates that mean a missing value. */
    static Set<String> nullWords(List<ColumnProfile> columns) {
        Set<String> found = new TreeSet<>();
        for (ColumnProfile column : columns) {
            long numbersAndTimes = column.integers() + column.fractions() + column.dated();
            if (2 * numbersAndTimes >= column.values()) {
                column.words().keySet().stream()
                        .filter(ColumnProfile.NULL_WORDS::contains)
                        .forEach(found::add);
            }
        }
        return found;
    }

    /** The type of a column in which some words mean a missing value. */
    Decision decide(ColumnProfile column, Set<String> nullWords) {
        long values = column.values() - missingWords(column, nullWords);
        long enough = values < FEW ? values : values - values / FEW;
        long numbers = column.integers() + column.fractions();
        if (values == 0) {
            return new Decision(DeclaredType.of("string"), "no value in this file");
        }
        if (column.integers() == values && column.dated() == values) {
            return time(column);
        }
        if (numbers >= enough) {
            if (column.fractions() == 0 && column.least() >= LEAST_MILLIS && column.most() <= MOST_MILLIS) {
                return new Decision(
                        new DeclaredType("timestamp", "epoch-millis", ""),
                        "milliseconds since 1970",
                        column.isUnique() ? Values.UNIQUE : Values.ANY);
            }
            return column.codes() > 0 ? new Decision(DeclaredType.of("string"), "codes, not amounts") : number(column);
        }
        if (column.dated() >= enough) {
            return time(column);
        }
        return column.timesOfDay() >= enough ? clock(column) : text(column, nullWords);
    }

    static long missingWords(ColumnProfile column, Set<String> nullWords) {
        return column.words().entrySet().stream()
                .filter(word -> nullWords.contains(word.getKey()))
                .mapToLong(word -> word.getValue())
                .sum();
    }

    private static Decision number(ColumnProfile column) {
        String range = ShortestDecimal.of(column.least()).replaceAll("\\.0$", "") + " to "
                + ShortestDecimal.of(column.most()).replaceAll("\\.0$", "");
        boolean known = column.least() <= column.most();
        return new Decision(
                DeclaredType.of(column.fractions() == 0 ? "integer" : "number"),
                (known ? range : "") + (column.isUnique() && column.fractions() == 0 ? ", all different" : ""));
    }

    private Decision time(ColumnProfile column) {
        String pattern = (typed ? column.times().ofTypedValues() : Optional.<String>empty())
                .or(() -> column.times().best(monthFirst(column)))
                .orElse(DEFAULT_DATE);
        boolean day = !pattern.contains(":");
        boolean usual = pattern.equals(day ? DEFAULT_DATE : DEFAULT_TIMESTAMP);
        DeclaredType type = new DeclaredType(
                day ? "date" : "timestamp",
                usual ? "" : pattern,
                pattern.contains("MMM") && column.times().isRussian() ? "ru" : "");
        return new Decision(
                type, column.isUnique() ? "all different" : "", column.isUnique() ? Values.UNIQUE : Values.ANY);
    }

    private Decision clock(ColumnProfile column) {
        String pattern = (typed ? column.clock().ofTypedValues() : Optional.<String>empty())
                .or(() -> column.clock().best(false))
                .orElse(DEFAULT_TIME);
        return new Decision(new DeclaredType("time", pattern.equals(DEFAULT_TIME) ? "" : pattern, ""), "");
    }

    private boolean monthFirst(ColumnProfile column) {
        String example = column.times().ambiguous();
        if (example.isEmpty()) {
            return monthFirst.orElse(false);
        }
        if (monthFirst.isEmpty()) {
            int answer = questions.choose(
                    Message.of("draft.date-order").with("example", example),
                    List.of(Message.of("draft.date-order.day"), Message.of("draft.date-order.month")),
                    example.contains("/") ? 1 : 0);
            monthFirst = Optional.of(answer == 1);
        }
        return monthFirst.get();
    }

    private static Decision text(ColumnProfile column, Set<String> nullWords) {
        Set<String> words = new TreeSet<>(column.words().keySet());
        words.removeAll(nullWords);
        if (words.equals(Set.of("true", "false")) && column.integers() + column.fractions() + column.dated() == 0) {
            return new Decision(DeclaredType.of("boolean"), "");
        }
        long repeated =
                column.words().values().stream().mapToLong(Long::longValue).sum();
        boolean choices = words.size() <= ColumnProfile.MOST_CHOICES && repeated >= 2L * FEW;
        List<String> shown = words.stream()
                .map(word -> UntrustedText.line(word, LONGEST_SHOWN))
                .toList();
        String remark = choices ? String.join(", ", shown) : column.isUnique() ? "all different" : "";
        return new Decision(DeclaredType.of("string"), remark, choices ? Values.CHOICES : Values.ANY);
    }
}
