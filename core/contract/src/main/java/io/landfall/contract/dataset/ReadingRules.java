package io.landfall.contract.dataset;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.title.TitleCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far a file may differ from what its contract declares.
 *
 * @param open topics on which the declaration is only an assumption ({@code landfall.open}), such as {@code date-order}
 * @param aliases other headers, by the name of the column ({@code landfall.aliases})
 * @param nullWords words for a missing value, by the name of the column ({@code landfall.nullWords})
 * @param percents scales, by the name of the column ({@code landfall.percent})
 * @param fromSheet the columns whose value is in the name of the sheet ({@code landfall.fromSheet})
 * @param unpivot how a cross table becomes rows ({@code landfall.unpivot})
 * @param ignoredColumns headers that are left out without a remark ({@code landfall.ignoredColumns})
 * @param inboxNames names by which files outside of all datasets come here ({@code landfall.inboxNames})
 * @param replacements other texts for cells, of which the first that fits is used ({@code landfall.replace})
 * @param titleUnit the unit that the lines above the header name ({@code landfall.titleUnit})
 * @param fromGroup the level of groups, from 1, whose names a column holds, by its name ({@code landfall.fromGroup})
 * @param fromTitle where the value of a column stands above the header, by its name ({@code landfall.fromTitle})
 * @param marks what people said about the layout ({@code landfall.marks})
 * @param oddValues what a value of another type does where no date, key or total depends on it ({@code landfall.oddValues})
 * @param signs where amounts take their sign from, by the name of their column ({@code landfall.sign})
 */
public record ReadingRules(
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
        OddValues oddValues,
        Map<String, SignRule> signs) {
    /** The property of {@link #oddValues()}. */
    public static final String ODD_VALUES = "landfall.oddValues";

    /** The property of {@link #titleUnit()}. */
    public static final String TITLE_UNIT = "landfall.titleUnit";

    /** The property of {@link #fromGroup()}. */
    public static final String FROM_GROUP = "landfall.fromGroup";

    /** Only what is declared. */
    public static final ReadingRules STRICT = new ReadingRules(
            Mode.STRICT,
            List.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of());

    public ReadingRules {
        open = List.copyOf(open);
        ignoredColumns = List.copyOf(ignoredColumns);
        inboxNames = List.copyOf(inboxNames);
        aliases = Map.copyOf(aliases);
        nullWords = Map.copyOf(nullWords);
        percents = Map.copyOf(percents);
        fromSheet = List.copyOf(fromSheet);
        fromGroup = Map.copyOf(fromGroup);
        fromTitle = Map.copyOf(fromTitle);
        marks = List.copyOf(marks);
        replacements = List.copyOf(replacements);
        signs = Map.copyOf(signs);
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
                oddValues,
                Map.of());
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
        return percents.get(column) == Percent.FRACTION;
    }

    /** What {@code 12 %} is stored as. */
    public enum Percent {
        /** 12. */
        POINTS,
        /** 0.12. */
        FRACTION
    }

    /** The other headers of a column. */
    public List<String> aliasesOf(Column column) {
        return aliases.getOrDefault(column.name(), List.of());
    }

    /** The words for a missing value that only this column has. */
    public List<String> nullWordsOf(Column column) {
        return nullWords.getOrDefault(column.name(), List.of());
    }
}
