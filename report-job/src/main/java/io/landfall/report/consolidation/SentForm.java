package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Table;
import java.time.LocalDate;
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
import org.apache.poi.ss.util.CellRangeAddress;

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

    /** The first row of the table's head, or of its body if it has no head; from 0. */
    int header() {
        return (int) Math.max(
                0,
                table.lines().header() > 0
                        ? table.lines().header() - 1
                        : Math.max(table.lines().body(), cut(0, 1)) - 1);
    }

    /** The first or the last line of a table that is only a part of its sheet. */
    private int cut(int index, int otherwise) {
        List<Integer> cuts = table.syntax().cuts();
        return sheet.isPresent() && cuts.size() == 2 ? cuts.get(index) : otherwise;
    }

    /** Another sheet of its file, which has no table. All of it counts as a title. */
    SentForm titlePage(Sheet page) {
        NavigableMap<CellAddress, String> own = Sheets.texts(page);
        int end = own.isEmpty() ? 1 : own.lastKey().getRow() + 2;
        Table none = new Table(
                table.entry(),
                table.syntax(),
                new Lines(end, 0, end, "", List.of()),
                Fields.of(new int[0]),
                Map.of(),
                Optional.empty(),
                false);
        return new SentForm(contract, sender, day, none.withTitles(table.titles()), Optional.of(page), own);
    }

    /** Whether no date of its own would remain: none in the header, and no year or kept period in the title. */
    boolean fitsLaterPeriods() {
        TotalRules rules = TotalRules.of(contract);
        return !rules.measures().stream().allMatch(rules::takesOneTime)
                && Sheets.rows(
                                texts,
                                Math.min(cut(0, 1) - 1, header()),
                                header() + table.lines().headerRows())
                        .entrySet()
                        .stream()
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

    /** Where lines of a section stand in it; empty unless each column with figures has exactly one place. */
    Optional<Design.Block> block(FilledSection section) {
        FixedForm form = TotalRules.of(contract).form().orElseThrow();
        List<Integer> naming = form.by().stream().flatMap(this::fields).toList();
        NavigableMap<Integer, String> columns = new TreeMap<>();
        section.figures().forEach((name, formula) -> fields(name).forEach(field -> columns.put(field, formula)));
        NavigableMap<Integer, String> rows = rows(
                naming,
                Stream.concat(section.lines().stream(), form.lines().stream()).toList());
        if (sheet.isEmpty()
                || table.syntax().transposedFrom() > 0
                || rows.isEmpty()
                || section.figures().keySet().stream()
                        .anyMatch(name -> fields(name).count() != 1)) {
            return Optional.empty();
        }
        return Optional.of(new Design.Block(header(), naming, rows, columns));
    }

    /** The texts that stay in the head and the body of its table. */
    NavigableMap<CellAddress, String> printed(Design.Block block, FormTitle title) {
        NavigableMap<Integer, String> rows = block.lines();
        NavigableMap<CellAddress, String> kept = new TreeMap<>();
        Sheets.rows(texts, header(), rows.lastKey() + 1).forEach((at, text) -> {
            if (rows.containsKey(at.getRow()) && block.naming().contains(at.getColumn())) {
                kept.put(at, text);
            } else if (at.getRow() < header() + table.lines().headerRows()
                    && at.getColumn() < table.fields().count()) {
                kept.put(at, withoutSender(text));
            } else if ((isPrinted(at, text, rows, block.figures().firstKey()) && title.isShared(text))
                    || (isCode(at, block) && title.isSharedWhole(text))) {
                kept.put(at, text);
            }
        });
        return kept;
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

    /** Whether a cell is in a column of codes that does not name the lines, such as that of a budget classification. */
    private boolean isCode(CellAddress at, Design.Block block) {
        return at.getColumn() < block.figures().firstKey()
                && !isHidden(at)
                && contract.columns().stream()
                        .filter(column -> fields(column.name()).anyMatch(field -> field == at.getColumn()))
                        .anyMatch(column -> SummedHeaders.isCode(column.source()));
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
        FormVersions versions = contract.get(ContractKeys.FORM_VERSIONS);
        List<CellRangeAddress> merges = sheet.map(Sheet::getMergedRegions).orElse(List.of());
        NavigableMap<Integer, String> rows = new TreeMap<>();
        for (int row = header() + table.lines().headerRows();
                row < Math.min(cut(1, Sheets.MAX_ROWS), Sheets.MAX_ROWS);
                row++) {
            rows.computeIfAbsent(
                    row,
                    at -> byKey.get(FixedForm.key(versions.declared(naming.stream()
                            .map(field -> label(new CellAddress(at, field), merges))
                            .collect(Collectors.joining(" "))))));
        }
        return rows;
    }

    /** A label that is merged down names each of its rows, as it does when the file is read. */
    private String label(CellAddress at, List<CellRangeAddress> merges) {
        int top = merges.stream()
                .filter(merge -> merge.getFirstColumn() == at.getColumn() && merge.containsRow(at.getRow()))
                .mapToInt(CellRangeAddress::getFirstRow)
                .filter(row -> row >= header() + table.lines().headerRows())
                .findFirst()
                .orElse(at.getRow());
        return texts.getOrDefault(new CellAddress(top, at.getColumn()), "");
    }
}
