package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Figures of a form that are in none of its parts: on a sheet without a table, among titles and signatures, or to the right of a table.
 *
 * @param line the first that has such a figure
 * @param names the words beside the figures, or else above them
 */
public record StrayFigures(String sheet, long line, List<String> names) {

    /** Those of a sheet without a table. Codes, contacts and signatures are no figures. */
    public static Optional<StrayFigures> onSheet(String sheet, List<Row> rows) {
        List<String> names = new ArrayList<>();
        List<Long> lines = new ArrayList<>();
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            List<Row> above = rows.subList(Math.max(0, at - 2), at);
            if (hasFigure(row)
                    && !Particulars.areAllOf(row)
                    && !PartRows.isSignature(row)
                    && above.stream().noneMatch(upper -> Particulars.isHeader(upper) || PartRows.isSignature(upper))) {
                lines.add(row.line());
                words(PartRows.label(row) < 0 && at > 0 ? rows.get(at - 1) : row)
                        .forEach(names::add);
            }
        }
        return lines.stream()
                .findFirst()
                .map(line -> new StrayFigures(sheet, line, names.isEmpty() ? List.of(sheet) : names));
    }

    /**
     * Those among titles and signatures. Most numbers there are codes and dates, so a figure needs a label that names neither.
     *
     * @param taken the values that the contract reads from the title, such as the number of a branch
     */
    public static Optional<StrayFigures> amongTitles(String sheet, List<Row> rows, Set<String> taken) {
        Map<Long, List<String>> labels = new LinkedHashMap<>();
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            List<Row> near = rows.subList(Math.max(0, at - 2), Math.min(rows.size(), at + 2));
            List<String> own = Particulars.labelsOfFigures(row, near, taken);
            if (!own.isEmpty()) {
                labels.put(row.line(), own);
            }
        }
        List<String> names =
                labels.values().stream().flatMap(List::stream).distinct().toList();
        return labels.keySet().stream().findFirst().map(line -> new StrayFigures(sheet, line, names));
    }

    /** The lines of another table, which begins lower than the header of a part. */
    public static Optional<StrayFigures> beside(FormPart part) {
        int width = part.fields().stream().mapToInt(field -> field + 1).max().orElse(0);
        List<Row> lines = part.body().stream()
                .filter(row -> !part.hasSingleValues() && row.size() > width)
                .map(row -> new Row(row.line(), row.cells().subList(width, row.size())))
                .filter(row -> hasFigure(row) && PartRows.label(row) == firstFilled(row))
                .toList();
        return lines.stream()
                .findFirst()
                .map(first -> new StrayFigures(
                        part.sheet().name(),
                        first.line(),
                        lines.stream().flatMap(StrayFigures::words).toList()));
    }

    private static int firstFilled(Row row) {
        return IntStream.range(0, row.size())
                .filter(field -> !row.isBlank(field))
                .findFirst()
                .orElseThrow();
    }

    private static boolean hasFigure(Row row) {
        return PartRows.fields(row, CellKind.NUMBER).findAny().isPresent() && !PartRows.isNumbering(row);
    }

    private static Stream<String> words(Row row) {
        return PartRows.fields(row, CellKind.TEXT).mapToObj(row::text);
    }
}
