package io.landfall.contract.internal.columns;

import io.landfall.contract.json.Json;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An answer that changes the lines of a fixed form. It has all that the file showed, since the answer is carried out without the file.
 *
 * @param month the last one of the file's period, in ISO 8601; empty if it is not known
 * @param sender as the title names it; empty if it does not
 * @param column a column of figures in the table, which identifies its section
 * @param dropped the lines that are no longer due
 */
public record LineChanges(
        String month, String sender, String column, List<Added> added, List<Renamed> renamed, List<String> dropped) {
    /** The subject of the question. */
    public static final String SUBJECT = "lines";

    public LineChanges {
        added = List.copyOf(added);
        renamed = List.copyOf(renamed);
        dropped = List.copyOf(dropped);
    }

    /** The answers, whose values begin with these words. */
    public enum Way {
        /** The lines are due from this period on. */
        ADD,
        /** Only the file's sender may have them. */
        OWN,
        /** Some are other names of missing lines, and the rest is added. */
        RENAME,
        /** The missing lines are optional from now on. */
        DROP;

        private String prefix() {
            return name().toLowerCase(Locale.ROOT) + " ";
        }

        /** Empty for any other answer. The beginning of a value is enough. */
        public static Optional<Way> of(String value) {
            return Stream.of(values())
                    .filter(way -> value.startsWith(way.prefix()))
                    .findFirst();
        }
    }

    /**
     * A new line.
     *
     * @param after the line above it; empty for the first of its table
     * @param plus the totals that add it
     * @param minus the totals that subtract it
     */
    public record Added(String line, String after, List<String> plus, List<String> minus) {}

    /** Another name of a declared line. */
    public record Renamed(String name, String line) {}

    /** Whether a question has this id. */
    public static boolean hasId(String id) {
        return id.startsWith(Question.Kind.SECOND_TABLE.topic(SUBJECT) + "@");
    }

    /** Whether a question is about new lines. */
    public static boolean areAddedBy(Question question) {
        return question.choices().stream()
                .anyMatch(choice -> isOne(question, choice) && choice.value().startsWith(Way.ADD.prefix()));
    }

    /** Whether an answer to a question changes the form. */
    public static boolean isOne(Question question, Question.Choice choice) {
        return hasId(question.id()) && Way.of(choice.value()).isPresent();
    }

    /** What one of the answers to a question changes, if it is offered. The question must not be shortened. */
    public static Optional<LineChanges> in(Question question, Way way) {
        return question.choices().stream()
                .map(Question.Choice::value)
                .filter(value -> hasId(question.id()) && value.startsWith(way.prefix()))
                .map(value -> Json.read(value.substring(way.prefix().length()), LineChanges.class))
                .findFirst();
    }

    /** The value of a choice. */
    public String value(Way way) {
        return way.prefix() + Json.text(this);
    }

    /** The names of the lines that it is about. */
    public List<String> names() {
        return Stream.of(added.stream().map(Added::line), renamed.stream().map(Renamed::name), dropped.stream())
                .flatMap(names -> names)
                .toList();
    }
}
