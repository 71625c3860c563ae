package io.landfall.report.excel;

import io.landfall.contract.internal.formula.Value;
import io.landfall.report.document.Cell;
import io.landfall.report.query.Scope;
import io.landfall.report.template.Formats;
import io.landfall.report.template.Mark;
import io.landfall.report.template.Placeholder;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFCellStyle;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Writes values into the cells of a template, each with its type. */
final class CellWriter {
    private static final double DAY_NANOS = 86_400e9;
    private static final int MAX_DIGITS = 15;
    private static final int MAX_TEXT_LENGTH = 32_767;
    private static final Pattern ESCAPE = Pattern.compile("_(?=x\\p{XDigit}{4}_)");

    private final XSSFWorkbook workbook;
    private final Formats formats;
    private final String dayFormat;
    private final Map<String, XSSFCellStyle> variants = new HashMap<>();

    CellWriter(XSSFWorkbook workbook, Formats formats, String language) {
        this.workbook = workbook;
        this.formats = formats;
        this.dayFormat = language.equals("ru") ? "dd\\.mm\\.yyyy" : "yyyy\\-mm\\-dd";
    }

    /** A part of a cell's text without marks. */
    private record Piece(String text, Scope scope) {}

    /** A cell with one placeholder and nothing else gets the type of its value; any other gets a text. */
    void fill(XSSFCell cell, String template, Scope scope) {
        List<Piece> pieces = pieces(template, scope);
        String only = pieces.size() == 1 ? pieces.get(0).text().strip() : "";
        List<Placeholder> places = Placeholder.in(only);
        if (places.size() == 1 && places.get(0).end() - places.get(0).start() == only.length()) {
            Cell value = formats.unrounded(places.get(0), pieces.get(0).scope());
            write(cell, value);
            // A mark in people's words has no pattern, and "General" would print a mean as 415.082333333.
            if (places.get(0).query().startsWith(Placeholder.OF_MARKS)
                    && value instanceof Cell.Figure figure
                    && figure.value().scale() > 0) {
                int digits = Math.min(new Value.Number(figure.value()).shown().scale(), MAX_DIGITS);
                format(cell, digits > 0 ? "0." + "0".repeat(digits) : "0");
            }
        } else {
            text(cell, joined(pieces));
        }
    }

    /** The text of a cell of a copy; empty if the cell has a number or a formula. */
    Optional<String> label(RowLayout.Copy row, int column) {
        String template = row.isLeftOut() ? "" : row.origin().labels().get(column);
        if (template == null) {
            return row.origin().values().contains(column) ? Optional.empty() : Optional.of("");
        }
        return Mark.ofColumn(template).isPresent()
                        || Placeholder.in(template).stream().anyMatch(Placeholder::isChart)
                ? Optional.empty()
                : Optional.of(joined(pieces(template, row.scope())));
    }

    private String joined(List<Piece> pieces) {
        return pieces.stream()
                .map(piece -> formats.fill(piece.text(), piece.scope()))
                .collect(Collectors.joining());
    }

    /** A header or footer, where {@code &} begins a code, and digits would continue that of a font's size. */
    String edge(String template, Scope scope) {
        List<Piece> pieces = pieces(template.replaceAll("(&\\d+)(?=\\{\\{)", "$1 "), scope);
        return EdgeText.of(values -> pieces.stream()
                .map(piece -> formats.fill(piece.text(), piece.scope(), values))
                .collect(Collectors.joining()));
    }

    private static List<Piece> pieces(String text, Scope scope) {
        List<Mark> marks = Mark.in(text);
        if (marks.isEmpty()) {
            return text.isEmpty() ? List.of() : List.of(new Piece(text, scope));
        }
        Mark opening = marks.get(0);
        Mark closing = marks.get(Mark.endOfFirst(marks));
        String inner = text.substring(opening.end(), closing.start());
        List<Piece> pieces = new ArrayList<>(pieces(text.substring(0, opening.start()), scope));
        if (opening.repeats()) {
            scope.rows(opening.query()).forEach(row -> pieces.addAll(pieces(inner, scope.at(opening.query(), row))));
        } else if (opening.holdsIn(scope)) {
            pieces.addAll(pieces(inner, scope));
        }
        pieces.addAll(pieces(text.substring(closing.end()), scope));
        return pieces;
    }

    private void write(XSSFCell cell, Cell value) {
        if (value instanceof Cell.Figure figure && !isLongCode(figure.value())) {
            cell.setCellValue(figure.value().doubleValue());
            format(cell, "General");
        } else if (value instanceof Cell.Day day && isInCalendar(day.day())) {
            cell.setCellValue(day.day());
            format(cell, dayFormat);
        } else if (value instanceof Cell.DateTime time
                && isInCalendar(time.time().toLocalDate())) {
            cell.setCellValue(time.time());
            format(cell, dayFormat + " hh:mm:ss");
        } else if (value instanceof Cell.Span span) {
            cell.setCellValue(span.span().toNanos() / DAY_NANOS);
            format(cell, "[h]:mm:ss");
        } else if (!(value instanceof Cell.Missing)) {
            text(cell, value.shown());
        }
    }

    /** Excel would change the last digits of such an integer. */
    private static boolean isLongCode(BigDecimal number) {
        return number.scale() == 0 && number.precision() > MAX_DIGITS;
    }

    private boolean isInCalendar(LocalDate day) {
        return DateUtil.getExcelDate(day, workbook.isDate1904()) >= 0;
    }

    /** Writes a text, which stays one also when a person edits its cell. */
    void text(XSSFCell cell, String text) {
        if (text.isEmpty()) {
            return;
        }
        String escaped = ESCAPE.matcher(text).replaceAll("_x005F_");
        cell.setCellValue(
                escaped.length() > MAX_TEXT_LENGTH ? escaped.substring(0, MAX_TEXT_LENGTH - 1) + "…" : escaped);
        if ("=+-@".indexOf(text.charAt(0)) >= 0) {
            vary(cell, "quoted", style -> style.setQuotePrefixed(true));
        }
    }

    /** Makes a number smaller instead of showing it as {@code ###}. */
    void shrink(XSSFCell cell) {
        vary(cell, "shrunk", style -> {
            style.setWrapText(false);
            style.setShrinkToFit(true);
        });
    }

    /** A number format of the template takes precedence. */
    private void format(XSSFCell cell, String usual) {
        String given = cell.getCellStyle().getDataFormatString();
        if (!usual.equals(given) && ("General".equals(given) || "@".equals(given))) {
            vary(
                    cell,
                    usual,
                    style -> style.setDataFormat(workbook.createDataFormat().getFormat(usual)));
        }
    }

    private void vary(XSSFCell cell, String name, Consumer<XSSFCellStyle> change) {
        cell.setCellStyle(variants.computeIfAbsent(cell.getCellStyle().getIndex() + " " + name, key -> {
            XSSFCellStyle style = workbook.createCellStyle();
            style.cloneStyleFrom(cell.getCellStyle());
            change.accept(style);
            return style;
        }));
    }
}
