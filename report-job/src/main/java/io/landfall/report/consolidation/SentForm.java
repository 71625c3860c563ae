package io.landfall.report.consolidation;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.reading.Table;
import java.time.LocalDate;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;

/**
 * One table of a sender's file, as its raw copy has it.
 *
 * @param contract the one that read it, which the pinned layout refers to
 * @param day the last one of its period
 * @param sheet empty unless the file is an XLSX or XLS; the texts are then only those of the title
 */
record SentForm(
        DatasetContract contract,
        String sender,
        LocalDate day,
        Table table,
        Optional<Sheet> sheet,
        NavigableMap<CellAddress, String> texts) {

    /** The first row of the table's head, from 0. */
    int header() {
        return (int) Math.max(0, table.lines().header() - 1);
    }

    /** Whether no date of its own would remain: none in the header, and no year or kept period in the title. */
    boolean fitsLaterPeriods() {
        TotalRules rules = TotalRules.of(contract);
        return !rules.measures().stream().allMatch(rules::takesOneTime)
                && Sheets.rows(texts, 0, header() + table.lines().headerRows()).entrySet().stream()
                        .noneMatch(cell -> {
                            String masked = PeriodText.masked(cell.getValue(), false);
                            return masked.contains(Integer.toString(day.getYear()))
                                    || (cell.getKey().getRow() >= header() && PeriodText.isIn(masked));
                        });
    }

    boolean isHidden(CellAddress at) {
        return sheet.filter(own -> own.isColumnHidden(at.getColumn())
                        || own.getRow(at.getRow()).getZeroHeight())
                .isPresent();
    }

    /** Marks the sender's name, as the title or the contract has it. */
    String withoutSender(String text) {
        Stream<String> written = contract.senders().all().stream()
                .flatMap(each -> each.mark().stream())
                .map(mark -> table.titles().getOrDefault(mark.column(), ""));
        String names = Stream.concat(written, Stream.of(sender))
                .filter(name -> !name.isBlank())
                .distinct()
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return names.isEmpty()
                ? text
                : text.replaceAll("(?iu)(?<![\\d.])" + PeriodText.word(names) + "(?!\\.?\\d)", FormTitle.SENDER);
    }

    /**
     * Its layout; empty unless each line and each column with figures has exactly one place in it.
     *
     * @param figures formulas by the names of the columns
     */
    Optional<Design> design(FormTitle title, List<String> lines, Map<String, String> figures) {
        FixedForm form = TotalRules.of(contract).form().orElseThrow();
        List<Integer> naming = form.by().stream().flatMap(this::fields).toList();
        NavigableMap<Integer, String> columns = new TreeMap<>();
        figures.forEach((name, formula) -> fields(name).forEach(field -> columns.put(field, formula)));
        NavigableMap<Integer, String> rows = rows(
                naming, Stream.concat(lines.stream(), form.lines().stream()).toList());
        if (sheet.isEmpty()
                || table.syntax().transposedFrom() > 0
                || lines.stream().anyMatch(line -> Collections.frequency(rows.values(), line) != 1)
                || figures.keySet().stream().anyMatch(name -> fields(name).count() != 1)) {
            return Optional.empty();
        }
        NavigableMap<CellAddress, String> kept = title.above();
        Sheets.rows(texts, header(), Sheets.MAX_ROWS).forEach((at, text) -> {
            if (rows.containsKey(at.getRow()) && naming.contains(at.getColumn())) {
                kept.put(at, text);
            } else if (at.getRow() < header() + table.lines().headerRows()
                    && at.getColumn() < table.fields().count()) {
                kept.put(at, withoutSender(text));
            } else if (at.getRow() > rows.lastKey()) {
                kept.put(at, isHidden(at) ? "" : title.below(at, text));
            } else if (isPrinted(at, text, rows, columns.firstKey()) && title.isShared(text)) {
                kept.put(at, text);
            }
        });
        kept.values().removeIf(String::isBlank);
        return Optional.of(new Design(sheet.get(), header(), kept, rows, columns, false));
    }

    /** Captions and running numbers in front of the figures, the row that numbers the columns, and crossed-out cells. */
    private boolean isPrinted(CellAddress at, String text, NavigableMap<Integer, String> rows, int firstFigure) {
        if (at.getRow() < rows.firstKey() && Sheets.row(texts, at.getRow()).matches(Sheets.NUMBERING)) {
            return true;
        }
        return at.getColumn() < firstFigure
                ? !isHidden(at) && !text.matches("(?s).*\\d{3}.*")
                : text.matches("(?iu)[xх×]|\\D*(руб\\.?|%)");
    }

    private Stream<Integer> fields(String column) {
        int[] columns = table.fields().columnOfField();
        int index = contract.indexOf(column);
        return IntStream.range(0, columns.length)
                .filter(field -> index >= 0 && columns[field] == index)
                .boxed();
    }

    private NavigableMap<Integer, String> rows(List<Integer> naming, List<String> lines) {
        Map<String, String> byKey = new HashMap<>();
        lines.forEach(line -> byKey.putIfAbsent(FixedForm.key(line), line));
        NavigableMap<Integer, String> rows = new TreeMap<>();
        for (int row = header() + table.lines().headerRows(); row < Sheets.MAX_ROWS; row++) {
            rows.computeIfAbsent(
                    row,
                    at -> byKey.get(FixedForm.key(naming.stream()
                            .map(field -> texts.getOrDefault(new CellAddress(at, field), ""))
                            .collect(Collectors.joining(" ")))));
        }
        return rows;
    }
}
