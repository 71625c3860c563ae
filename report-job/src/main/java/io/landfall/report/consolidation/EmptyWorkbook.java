package io.landfall.report.consolidation;

import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.totals.figure.FormColumns;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.SheetVisibility;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.SheetUtil;

/** A person's workbook without marks that has lines of a fixed form down the side. Of several sheets, that with most lines is used. */
public final class EmptyWorkbook {
    /** Its name among the files of a form. */
    public static final String FILE = "template.xlsx";

    private static final int MAX_HEADER_ROWS = 4;

    private final Sheet sheet;
    private final NavigableMap<CellAddress, String> texts;
    private final LineMatch match;
    private final int headerEnd;
    private final int header;

    private EmptyWorkbook(Sheet sheet, NavigableMap<CellAddress, String> texts, LineMatch match) {
        this.sheet = sheet;
        this.texts = texts;
        this.match = match;
        this.headerEnd = IntStream.range(0, match.lines().firstKey())
                .filter(this::hasHeads)
                .max()
                .orElse(-1);
        int top = headerEnd;
        while (top > 0 && headerEnd - top + 1 < MAX_HEADER_ROWS && hasHeads(top - 1) && continuesAbove(top)) {
            top--;
        }
        this.header = top;
    }

    /**
     * Finds the lines and the head.
     *
     * @throws ReportRefusedException if it has none
     */
    static EmptyWorkbook of(byte[] file, FixedForm form) {
        List<EmptyWorkbook> found = new ArrayList<>();
        try {
            Workbook workbook = Sheets.open(file);
            for (Sheet sheet : workbook) {
                NavigableMap<CellAddress, String> texts = Sheets.texts(sheet);
                if (workbook.getSheetVisibility(workbook.getSheetIndex(sheet)) == SheetVisibility.VISIBLE) {
                    LineMatch.of(texts, form.named())
                            .ifPresent(match -> found.add(new EmptyWorkbook(sheet, texts, match)));
                }
            }
        } catch (IOException e) {
            throw new ReportRefusedException(Message.of("builder.unreadable").with("file", FILE), e);
        }
        return found.stream()
                .filter(each -> each.header >= 0 && !each.columns().columns().isEmpty())
                .max(Comparator.comparingInt(each -> each.match.lines().size()))
                .orElseThrow(() -> new ReportRefusedException(
                        Message.of("consolidated.no-lines").with("lines", Phrases.first(form.named(), 3))));
    }

    /** The files of its saved form, with the figures that were chosen for an earlier version. */
    public static FormArchive saved(byte[] file, String title, FixedForm form, Optional<FormColumns> earlier) {
        FormColumns columns = of(file, form).columns();
        String yaml = "title: " + Json.text(title.replace("{{", "{ {")) + "\ncolumns: {time: {type: time}}\n";
        return earlier.map(columns::withFiguresOf)
                .orElse(columns)
                .addedTo(new FormArchive(Map.of(FILE, file, "form.yaml", yaml.getBytes(StandardCharsets.UTF_8))));
    }

    private boolean hasHeads(int row) {
        return Sheets.rows(texts, row, row + 1).keySet().stream()
                .anyMatch(at -> at.getColumn() > match.naming() && isWords(at));
    }

    /** The head begins with that of the labels, or with a cell that is merged over several columns of figures. */
    private boolean continuesAbove(int row) {
        boolean isNamedAbove = !texts.containsKey(new CellAddress(row, match.labels()))
                && IntStream.range(Math.max(0, row - 2), row)
                        .anyMatch(
                                above -> hasHeads(above) && texts.containsKey(new CellAddress(above, match.labels())));
        return isNamedAbove
                || sheet.getMergedRegions().stream()
                        .anyMatch(merged -> merged.getLastRow() == row - 1 && merged.getFirstColumn() > match.naming());
    }

    private boolean isWords(CellAddress at) {
        return texts.getOrDefault(at, "").matches("(?s).*\\p{L}.*") && is(CellType.STRING, at.getRow(), at.getColumn());
    }

    private boolean is(CellType type, int row, int column) {
        Cell cell = SheetUtil.getCell(sheet, row, column);
        return cell != null && cell.getCellType() == type;
    }

    /** Its columns of figures, still without any, and the rows that are no line of the form. */
    FormColumns columns() {
        List<FormColumns.Choice> columns = Sheets.rows(texts, header, headerEnd + 1).keySet().stream()
                .map(CellAddress::getColumn)
                .filter(column -> column > match.naming()
                        && 2
                                        * match.lines().keySet().stream()
                                                .filter(row -> isWords(new CellAddress(row, column)))
                                                .count()
                                <= match.lines().size())
                .distinct()
                .sorted()
                .map(this::column)
                .toList();
        int end = match.lines().lastKey();
        while (texts.containsKey(new CellAddress(end + 1, match.naming()))) {
            end++;
        }
        List<String> unmatched = IntStream.rangeClosed(headerEnd + 1, end)
                .filter(row -> !match.lines().containsKey(row)
                        && columns.stream().noneMatch(column -> is(CellType.FORMULA, row, column.index())))
                .mapToObj(row -> texts.getOrDefault(new CellAddress(row, match.labels()), "")
                        .strip())
                .filter(label -> label.length() > 1 && !label.matches("(?s).*(:|__.*)"))
                .toList();
        return new FormColumns(columns, unmatched, false);
    }

    private FormColumns.Choice column(int index) {
        String head = IntStream.rangeClosed(header, headerEnd)
                .mapToObj(row -> sheet.getMergedRegions().stream()
                        .filter(merged -> merged.isInRange(row, index))
                        .map(merged -> new CellAddress(merged.getFirstRow(), merged.getFirstColumn()))
                        .findFirst()
                        .orElse(new CellAddress(row, index)))
                .distinct()
                .map(at -> texts.getOrDefault(at, ""))
                .collect(Collectors.joining(" "));
        List<Cell> cells = match.lines().keySet().stream()
                .flatMap(row -> Stream.ofNullable(SheetUtil.getCell(sheet, row, index)))
                .toList();
        long calculated = cells.stream()
                .flatMap(cell -> OwnFormula.of(cell, true).stream())
                .filter(formula -> !formula.joinsLines(index))
                .count();
        long percents = cells.stream()
                .filter(cell -> String.valueOf(cell.getCellStyle().getDataFormatString())
                        .contains("%"))
                .count();
        return new FormColumns.Choice(
                index,
                head.strip().replaceAll("\\s+", " "),
                2 * percents > cells.size(),
                2 * calculated > match.lines().size(),
                "");
    }

    /** Its own words all stay, but no number except those of the head and the codes: it may be last year's filled copy. */
    Design design(FormColumns chosen, boolean isYearly) {
        NavigableMap<Integer, String> figures = new TreeMap<>();
        columns().withFiguresOf(chosen).columns().forEach(column -> figures.put(column.index(), column.figure()));
        NavigableMap<CellAddress, String> kept = new TreeMap<>();
        texts.forEach((at, text) -> {
            int row = at.getRow();
            boolean isText = is(CellType.STRING, row, at.getColumn());
            if (row < header) {
                String masked = text.matches("(?s)[\\h«\"]*_.*") ? text : PeriodText.masked(text, isYearly);
                boolean hasPeriod = kept.values().stream().anyMatch(PeriodText::isIn);
                if (isText || (!hasPeriod && PeriodText.isIn(masked))) {
                    kept.put(at, hasPeriod ? text : masked);
                }
            } else if (row <= headerEnd
                    || Sheets.row(texts, row).matches(Sheets.NUMBERING)
                    || (at.getColumn() <= match.naming()
                            && (isText || row <= match.lines().lastKey()))
                    || (isText && !text.matches("[-\\d\\h.,%()]+"))) {
                kept.put(at, text);
            }
        });
        Design.Block table = new Design.Block(header, List.of(match.labels()), match.lines(), figures);
        return new Design("", new Grid(sheet, true, List.of()), kept, List.of(table), true);
    }
}
