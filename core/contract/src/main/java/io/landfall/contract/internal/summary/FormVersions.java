package io.landfall.contract.internal.summary;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The lines of a fixed form that not all files have, or that have other names ({@code landfall.formVersions}). A line without an
 * entry is due in every file.
 */
public record FormVersions(List<Line> all) {
    public static final String PROPERTY = "landfall.formVersions";
    public static final FormVersions NONE = new FormVersions(List.of());

    public FormVersions {
        all = List.copyOf(all);
    }

    /**
     * What is known of one line.
     *
     * @param from the last month of the first period in which it is due
     * @param senders if there are any, only they may have it, and it is never due
     * @param isOptional whether it is never due
     * @param names its other names
     */
    public record Line(
            String line, Optional<YearMonth> from, List<String> senders, boolean isOptional, List<String> names) {
        public Line {
            senders = List.copyOf(senders);
            names = List.copyOf(names);
        }
    }

    /** The entry of a line in any spelling. */
    public Optional<Line> of(String line) {
        return all.stream().filter(entry -> isSame(entry.line(), line)).findFirst();
    }

    /** Whether a form must have a line. In a form of an unknown period, a later line is not due. */
    public boolean isDue(String line, Optional<YearMonth> month) {
        return of(line).stream()
                .allMatch(entry -> !entry.isOptional()
                        && entry.senders().isEmpty()
                        && entry.from().stream()
                                .allMatch(first -> month.filter(own -> !own.isBefore(first))
                                        .isPresent()));
    }

    /** Whether a sender, who is recognised by a name, may have a line. */
    public boolean isFor(String line, Predicate<String> isSender) {
        return of(line).stream()
                .allMatch(entry ->
                        entry.senders().isEmpty() || entry.senders().stream().anyMatch(isSender));
    }

    /** The line that has this other name, or else the name itself. */
    public String declared(String name) {
        return all.stream()
                .filter(entry -> entry.names().stream().anyMatch(other -> isSame(other, name)))
                .map(Line::line)
                .findFirst()
                .orElse(name);
    }

    public boolean haveNames() {
        return all.stream().anyMatch(entry -> !entry.names().isEmpty());
    }

    private static boolean isSame(String one, String other) {
        return FixedForm.key(one).equals(FixedForm.key(other));
    }
}
