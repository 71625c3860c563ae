package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.title.TitleCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far a file may differ from what its contract declares.
 *
 * @param fromSheet the columns whose value is in the name of the sheet ({@code landfall.fromSheet})
 * @param unpivot how a cross table becomes rows ({@code landfall.unpivot})
 * @param replacements other texts for cells, of which the first that fits is used ({@code landfall.replace})
 * @param keys the values of all {@link ContractKeys}. A new key needs no component and no method here
 */
public record ReadingRules(
        Mode mode,
        List<String> fromSheet,
        @Harmless Optional<Unpivot> unpivot,
        @Harmless List<Replacement> replacements,
        KeyValues keys) {
    /** The property of {@link #oddValues()}. */
    public static final String ODD_VALUES = "landfall.oddValues";

    /** The property of {@link #titleUnit()}. */
    public static final String TITLE_UNIT = "landfall.titleUnit";

    /** The property of {@link #fromGroup()}. */
    public static final String FROM_GROUP = "landfall.fromGroup";

    /** Only what is declared. */
    public static final ReadingRules STRICT =
            new ReadingRules(Mode.STRICT, List.of(), Optional.empty(), List.of(), KeyValues.NONE);

    public ReadingRules {
        fromSheet = List.copyOf(fromSheet);
        replacements = List.copyOf(replacements);
    }

    /** With only the rules of release 1.3. */
    public ReadingRules(
            Mode mode,
            List<String> open,
            Map<String, List<String>> aliases,
            Map<String, List<String>> nullWords,
            Map<String, Percent> percents,
            List<String> fromSheet,
            Optional<Unpivot> unpivot,
            List<String> ignoredColumns,
            List<String> inboxNames,
            List<Replacement> replacements,
            Optional<String> titleUnit,
            Map<String, Integer> fromGroup,
            Map<String, TitleCell> fromTitle,
            List<Mark> marks,
            OddValues oddValues) {
        this(
                mode,
                fromSheet,
                unpivot,
                replacements,
                KeyValues.NONE
                        .with(ContractKeys.OPEN, List.copyOf(open))
                        .with(ContractKeys.ALIASES, Map.copyOf(aliases))
                        .with(ContractKeys.NULL_WORDS, Map.copyOf(nullWords))
                        .with(ContractKeys.PERCENT, Map.copyOf(percents))
                        .with(ContractKeys.IGNORED_COLUMNS, List.copyOf(ignoredColumns))
                        .with(ContractKeys.INBOX_NAMES, List.copyOf(inboxNames))
                        .with(ContractKeys.TITLE_UNIT, titleUnit)
                        .with(ContractKeys.FROM_GROUP, Map.copyOf(fromGroup))
                        .with(ContractKeys.FROM_TITLE, Map.copyOf(fromTitle))
                        .with(ContractKeys.MARKS, List.copyOf(marks))
                        .with(ContractKeys.ODD_VALUES, oddValues));
    }

    /** With only the rules of release 1.2. */
    public ReadingRules(
            Mode mode,
            List<String> open,
            Map<String, List<String>> aliases,
            Map<String, List<String>> nullWords,
            Map<String, Percent> percents,
            List<String> fromSheet,
            Optional<Unpivot> unpivot,
            List<String> ignoredColumns,
            List<String> inboxNames,
            List<Replacement> replacements,
            Optional<String> titleUnit,
            Map<String, Integer> fromGroup,
            Map<String, TitleCell> fromTitle,
            List<Mark> marks) {
        this(
                mode,
                open,
                aliases,
                nullWords,
                percents,
                fromSheet,
                unpivot,
                ignoredColumns,
                inboxNames,
                replacements,
                titleUnit,
                fromGroup,
                fromTitle,
                marks,
                OddValues.REJECT);
    }

    /** With only the rules of release 1.1. */
    public ReadingRules(
            Mode mode,
            List<String> open,
            Map<String, List<String>> aliases,
            Map<String, List<String>> nullWords,
            Map<String, Percent> percents,
            List<String> fromSheet,
            Optional<Unpivot> unpivot,
            List<String> ignoredColumns,
            List<String> inboxNames,
            List<Replacement> replacements) {
        this(
                mode,
                open,
                aliases,
                nullWords,
                percents,
                fromSheet,
                unpivot,
                ignoredColumns,
                inboxNames,
                replacements,
                Optional.empty(),
                Map.of(),
                Map.of(),
                List.of());
    }

    public List<String> open() {
        return keys.get(ContractKeys.OPEN);
    }

    public Map<String, List<String>> aliases() {
        return keys.get(ContractKeys.ALIASES);
    }

    public Map<String, List<String>> nullWords() {
        return keys.get(ContractKeys.NULL_WORDS);
    }

    public Map<String, Percent> percents() {
        return keys.get(ContractKeys.PERCENT);
    }

    public List<String> ignoredColumns() {
        return keys.get(ContractKeys.IGNORED_COLUMNS);
    }

    public List<String> inboxNames() {
        return keys.get(ContractKeys.INBOX_NAMES);
    }

    public Optional<String> titleUnit() {
        return keys.get(ContractKeys.TITLE_UNIT);
    }

    public Map<String, Integer> fromGroup() {
        return keys.get(ContractKeys.FROM_GROUP);
    }

    public Map<String, TitleCell> fromTitle() {
        return keys.get(ContractKeys.FROM_TITLE);
    }

    public List<Mark> marks() {
        return keys.get(ContractKeys.MARKS);
    }

    public OddValues oddValues() {
        return keys.get(ContractKeys.ODD_VALUES);
    }

    /**
     * Each field whose header is a period gives a row of its own.
     *
     * @param period the name of the column that takes the header
     * @param value the name of the column that takes the cell
     */
    public record Unpivot(String period, String value) {}

    /** Whether a column has a field of its own in the files. */
    public boolean hasField(Column column) {
        return column.fromName().isEmpty()
                && unpivot.filter(cross -> cross.period().equals(column.name())
                                || cross.value().equals(column.name()))
                        .isEmpty();
    }

    /** The values of {@code landfall.reading}. */
    public enum Mode {
        /** Any usual spelling is read, and what is ambiguous is asked. */
        ASK,
        /** The property is absent: likewise, but a file that release 1.0 sealed gets a warning in place of a question. */
        COMPATIBLE,
        /** Only what is declared. */
        STRICT
    }

    /** The values of {@code landfall.oddValues}. */
    public enum OddValues {
        /** The row is rejected. */
        REJECT,
        /** The cell is empty, with a note. */
        EMPTY
    }

    /** Whether a column stores 0.97 where its files show 97 %. */
    public boolean isFraction(String column) {
        return percents().get(column) == Percent.FRACTION;
    }

    /** What {@code 12 %} is stored as. */
    public enum Percent {
        /** 12. */
        POINTS,
        /** 0.12. */
        FRACTION
    }

    public List<String> aliasesOf(Column column) {
        return aliases().getOrDefault(column.name(), List.of());
    }

    /** The words for a missing value that only this column has. */
    public List<String> nullWordsOf(Column column) {
        return nullWords().getOrDefault(column.name(), List.of());
    }
}
