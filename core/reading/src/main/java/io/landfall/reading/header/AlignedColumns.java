package io.landfall.reading.header;

import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.Gaps;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.PageBreaks;
import io.landfall.reading.row.Remarks;
import java.util.List;
import java.util.Optional;

/** Finds columns that are aligned with spaces: between them nearly every line is blank. */
final class AlignedColumns {
    private static final int MAX_HEADER_LINES = 5;

    private AlignedColumns() {}

    static Optional<Syntax> find(List<String> lines) {
        Optional<Syntax> underlined = Gaps.inRuler(lines);
        if (underlined.isPresent()) {
            return underlined;
        }
        List<String> table = lines.stream()
                .filter(line ->
                        line.length() < Gaps.MAX_LINE_LENGTH && line.strip().contains("  ") && line.indexOf('\t') < 0)
                .toList();
        if (table.size() > 2
                && lines.stream().anyMatch(line -> line.startsWith("\f") || PageBreaks.hasPageNumber(line))) {
            List<String> printed =
                    table.stream().filter(AlignedColumns::keepsToColumns).toList();
            if (printed.size() > 2 && 4 * printed.size() >= lines.size()) {
                return Gaps.between(printed);
            }
        }
        return table.size() < 2 || 2 * table.size() < lines.size() ? Optional.empty() : Gaps.between(table);
    }

    /** A printed header reaches down to the ruler below it. */
    static Frame underlined(Frame frame) {
        List<Row> rows = frame.rows();
        int top = frame.titles().size();
        int end = top;
        while (end < Math.min(rows.size() - 1, top + MAX_HEADER_LINES)
                && !Remarks.isSeparator(rows.get(end))
                && !hasValue(rows.get(end))) {
            end++;
        }
        return !frame.header().isEmpty()
                        && end > top + frame.header().size() + frame.units().size()
                        && rows.stream().skip(end).limit(MAX_HEADER_LINES).anyMatch(AlignedColumns::hasValue)
                        && Remarks.isSeparator(rows.get(end))
                ? Frame.of(rows, top, end)
                : frame;
    }

    private static boolean hasValue(Row row) {
        return row.texts().stream().anyMatch(text -> CellKind.of(text).isTyped());
    }

    /** The headers and footers of printed pages run across the columns. */
    private static boolean keepsToColumns(String line) {
        String[] parts = line.strip().split(" {2,}", -1);
        return parts.length > 2
                && !line.startsWith("\f")
                && !PageBreaks.hasPageNumber(line)
                && (Character.isDigit(parts[0].charAt(0))
                        || !(line.contains(": ") || Vocabulary.occursIn(Meaning.CARRIED, line)));
    }
}
