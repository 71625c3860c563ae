package io.landfall.bot.page.contracts;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.columns.HeaderTimeline.Period;
import io.landfall.contract.internal.columns.HeaderTimeline.Spelling;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The headers of a dataset against time, ordered for people.
 *
 * @param isProposal whether the contract is only proposed, so that each change is applied at once
 */
public record ShownHeaders(DatasetContract contract, HeaderTimeline timeline, boolean isProposal) {
    private static final String FIELD = "header.";

    /** The headers that not all files have. Those of one column stand together, and new columns last. */
    public List<Spelling> changing() {
        return timeline.spellings().stream()
                .filter(spelling -> !isSteady(spelling))
                .sorted(Comparator.comparingInt(spelling -> contract.indexOf(spelling.column()) < 0
                        ? Integer.MAX_VALUE
                        : contract.indexOf(spelling.column())))
                .toList();
    }

    /** The headers that never changed. */
    public List<String> steady() {
        return timeline.spellings().stream()
                .filter(this::isSteady)
                .map(Spelling::header)
                .toList();
    }

    private boolean isSteady(Spelling spelling) {
        Set<Integer> layouts = Set.copyOf(spelling.layouts());
        return !spelling.open()
                && timeline.spellings().stream().allMatch(other -> layouts.containsAll(other.layouts()));
    }

    /** The columns that an open header can be: those that none of its files has under another name. */
    public List<Column> candidates(Spelling open) {
        Set<String> taken = timeline.spellings().stream()
                .filter(other -> (isProposal || !other.open()) && open.meets(other))
                .map(Spelling::column)
                .collect(Collectors.toSet());
        return contract.columns().stream()
                .filter(contract.reading()::hasField)
                .filter(column -> !isProposal || column.position() == 0)
                .filter(column -> column.name().equals(open.column()) || !taken.contains(column.name()))
                .toList();
    }

    /** How many files wait. */
    public int waiting() {
        return timeline.periods().stream().mapToInt(Period::waiting).sum();
    }

    public static String days(Period period, Texts texts) {
        return texts.day(period.first())
                + (period.first().equals(period.last()) ? "" : " – " + texts.day(period.last()));
    }

    /** The name of the form's field for a header. */
    public static String field(Spelling spelling) {
        return FIELD + spelling.header();
    }

    /** What a person chose in the form. */
    static ColumnChoices chosen(Map<String, List<String>> form) {
        return new ColumnChoices(form.entrySet().stream()
                .filter(field -> field.getKey().startsWith(FIELD))
                .map(field -> new ColumnChoices.Header(
                        field.getKey().substring(FIELD.length()),
                        field.getValue().stream().limit(1).collect(Collectors.joining())))
                .toList());
    }
}
