package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of one check of the rows that a file gives. A check does not know which rule chose these rows.
 *
 * @param detail of a failure, the fault with its line or column, but not what to do; of the others it may be {@link Message#NONE}
 */
public record Check(
        Kind kind,
        State state,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Message detail) {
    private static final int MAX_DETAILS = 5;

    /** What is checked. */
    public enum Kind {
        /** The stored rows add up to the total that the file states. */
        OWN_TOTAL,
        /** No stored row is the sum of others, beyond chance. */
        NO_SUMS_AMONG_ROWS,
        /** The figures of the file are in rows, in proven sums, or in what a person left out. */
        NOTHING_LEFT_BEHIND,
        /** The file's name, folder, title and rows do not contradict each other. */
        DATE_AND_SENDER,
        /** Each column's values are like those of neighbouring files, and none ends where another with its values begins. */
        COLUMNS_CONTINUE,
        /** The file's number of rows, dates and sizes of numbers are like those of its neighbours. Its notes have the reasons. */
        USUAL,
        /** The totals and ratios of a fixed form follow from its other figures. */
        FORM_ARITHMETIC,
        /** The year to date of a fixed form follows from its sender's earlier periods. */
        YEAR_TO_DATE,
        /** The file shares no more rows with others that count than their series explains. Derived from the dataset, never stored. */
        NOTHING_TWICE,
        /** The file counts as it is in the folder, or a decision says why not. Derived from the dataset, never stored. */
        FOLDER_AGREES
    }

    /** How a check ended. Of two results of one kind, the one that is declared later wins. */
    public enum State {
        NOT_APPLICABLE,
        HOLDS,
        /** It did not run, or saw only a sample. */
        NOT_CHECKED,
        FAILS
    }

    /** Limits the size of the detail. */
    public Check {
        detail = detail.shortened();
    }

    /** Without a detail. */
    public Check(Kind kind, State state) {
        this(kind, state, Message.NONE);
    }

    /** One check for each kind that is reported, in the order of the kinds: the worst state, with the details that this state has. */
    public static List<Check> combined(Collection<Check> reports) {
        return reports.stream()
                .collect(Collectors.groupingBy(Check::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Check::worst)
                .toList();
    }

    private static Check worst(List<Check> ofOneKind) {
        if (ofOneKind.size() == 1) {
            return ofOneKind.get(0);
        }
        Check worst = ofOneKind.stream().max(Comparator.comparing(Check::state)).orElseThrow();
        List<Message> details = ofOneKind.stream()
                .filter(check -> check.state == worst.state && !check.detail.isEmpty())
                .map(Check::detail)
                .distinct()
                .toList();
        return new Check(
                worst.kind,
                worst.state,
                details.size() > MAX_DETAILS ? Phrases.first(details, MAX_DETAILS) : Message.all(details));
    }
}
