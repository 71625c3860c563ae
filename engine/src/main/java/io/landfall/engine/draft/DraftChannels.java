package io.landfall.engine.draft;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes numbers of the channels of a recording. One that rested or was off in the first run has fractions in the next. */
final class DraftChannels {
    private static final Pattern OF_TIME = Pattern.compile("s|sec|ms|us|µs|с|сек|мс");

    private DraftChannels() {}

    /**
     * The columns with these types. Counters, codes and quantities stay integers, and an empty column without a unit stays text.
     *
     * @param isEmpty by the name of a column
     */
    static List<ColumnDraft> asNumbers(List<ColumnDraft> columns, Predicate<String> isEmpty, FileFormat format) {
        boolean isRecording = format == FileFormat.LVM
                || OF_TIME.matcher(columns.get(0).unit()).matches()
                || !DraftRecording.roles(columns).isEmpty();
        if (!isRecording || format == FileFormat.PARQUET || format == FileFormat.AVRO) {
            return columns;
        }
        List<String> sums = DraftTotals.sums(columns);
        return columns.stream()
                .map(column -> !sums.contains(column.name()) && isChannel(column, isEmpty.test(column.name()))
                        ? asNumber(column)
                        : column)
                .toList();
    }

    private static boolean isChannel(ColumnDraft column, boolean isEmpty) {
        boolean hasUnit = !column.unit().isEmpty() && Vocabulary.isUnit(column.unit());
        if (isEmpty) {
            return hasUnit;
        }
        return column.type().logicalType().equals("integer")
                && (hasUnit || column.values() == ColumnDraft.Values.ANY)
                && Stream.of(Meaning.KEY, Meaning.CODE)
                        .noneMatch(meaning -> Vocabulary.occursIn(meaning, column.header()));
    }

    private static ColumnDraft asNumber(ColumnDraft column) {
        return new ColumnDraft(
                column.name(),
                column.header(),
                column.position(),
                column.unit(),
                ColumnDraft.DeclaredType.of("number"),
                column.required(),
                column.remark(),
                column.values(),
                column.nullWords(),
                column.aliases(),
                column.unpivot(),
                0);
    }
}
