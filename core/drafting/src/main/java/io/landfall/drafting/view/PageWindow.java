package io.landfall.drafting.view;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.internal.sheet.SheetView.Role;
import io.landfall.contract.internal.sheet.SheetView.Style;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.reading.mark.BodyLine;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Some lines of a page, each with its role in the layout that was found. */
final class PageWindow {
    private static final int MAX_COLUMNS = 500;
    private static final int MAX_CELLS = 100_000;

    private final Page.Opened page;
    private final Optional<Table> table;
    private final LineAccount account;
    private final Lines lines;
    private final SkippedLines skipped;
    private final BitSet rejected;
    private final boolean isRead;

    PageWindow(Page shown, Optional<DatasetContract> contract, List<Mark> marks, Outcome outcome) throws IOException {
        this.page = shown.open(contract, marks);
        this.table = outcome.table(shown);
        this.isRead = outcome.reads(shown);
        this.lines = table.map(Table::lines).orElseGet(() -> new LineAccount().lines(page.frame()));
        this.account = lines.skipped().isEmpty() ? new LineAccount() : page.sorted(marks);
        this.skipped = new SkippedLines(lines.skipped());
        this.rejected = outcome.rejectedLines(shown);
    }

    SheetView.Window of(String name, SheetRequest request, List<Column> columns, boolean isPartial) throws IOException {
        List<SheetView.Line> shown = new ArrayList<>();
        int[] columnOfField = table.map(found -> found.fields().columnOfField()).orElse(new int[0]);
        long[] last = {0};
        int[] width = {0};
        int[] headerRows = {0};
        page.grid().read(row -> {
            last[0] = row.line();
            width[0] = Math.min(MAX_COLUMNS, Math.max(width[0], row.extent()));
            boolean isHeader = row.line() >= lines.header() && headerRows[0]++ < lines.headerRows();
            if (row.line() >= request.from() && shown.size() < request.count() && shown.size() * width[0] < MAX_CELLS) {
                shown.add(line(row, role(row.line(), isHeader), MAX_COLUMNS));
            }
            return true;
        });
        return new SheetView.Window(
                name,
                page.text().map(TextSource::charset).orElse(""),
                page.text().map(text -> delimiter(text.syntax())).orElse(""),
                IntStream.range(0, width[0])
                        .mapToObj(field -> field < columnOfField.length && columnOfField[field] >= 0
                                ? columns.get(columnOfField[field]).title()
                                : "")
                        .toList(),
                shown,
                last[0],
                isPartial);
    }

    /** A record with its first cells. */
    static SheetView.Line line(Row row, Role role, int maxCells) {
        int cells = Math.min(maxCells, row.extent());
        return new SheetView.Line(
                row.line(),
                role,
                row.cells().stream().limit(cells).map(Outcome::shortened).toList(),
                IntStream.range(0, cells).mapToObj(at -> style(row.type(at))).toList(),
                new BodyLine(row, false, false).depth(),
                row.marks().bold());
    }

    private static Style style(CellType type) {
        return type == CellType.PERCENT
                ? Style.PERCENT
                : type == CellType.NUMBER || type.isTime() ? Style.VALUE : Style.TEXT;
    }

    static String delimiter(Syntax syntax) {
        return syntax.signs().isEmpty()
                ? syntax.kind().name().toLowerCase(Locale.ROOT)
                : String.valueOf(syntax.delimiter());
    }

    private Role role(long line, boolean isHeader) {
        if (!isRead) {
            return Role.UNREAD;
        }
        if (lines.headings().containsKey(String.valueOf(line))) {
            return Role.GROUP;
        }
        if (line < lines.body()) {
            return isHeader ? Role.HEADER : lines.header() == 0 || line < lines.header() ? Role.TITLE : Role.LEFT_OUT;
        }
        if (!skipped.contains(line)) {
            return rejected.get((int) line) ? Role.REJECTED : Role.DATA;
        }
        if (is(line, LeftOut.Kind.GROUP_HEADING)
                || lines.groups().stream()
                        .anyMatch(spans -> spans.startsWith(line + "-") || spans.contains("," + line + "-"))) {
            return Role.GROUP;
        }
        return is(line, LeftOut.Kind.SUBTOTAL) || is(line, LeftOut.Kind.TOTAL) ? Role.TOTAL : Role.LEFT_OUT;
    }

    private boolean is(long line, LeftOut.Kind kind) {
        return account.has(line, kind)
                || lines.leftOut().stream()
                        .anyMatch(some -> some.kind() == kind && some.first().contains(line));
    }
}
