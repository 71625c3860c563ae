package io.landfall.reading.form;

import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.message.Message;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.contract.total.UnitTotals;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.title.Title;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The visible sheets of a workbook, seen as a form with sections.
 *
 * @param parts in the order of the workbook
 * @param titles for each sheet the rows above its first table; all its rows if it has none
 * @param surroundings for each sheet all rows outside its tables
 * @param hasParticulars whether it has tables of codes or contacts, or codes below a table; these are no parts
 * @param tooLong the sheets that have more rows than a form can have; they are not searched
 */
public record FormBook(
        List<FormPart> parts,
        Map<Sheet, List<Row>> titles,
        Map<Sheet, List<Row>> surroundings,
        boolean hasParticulars,
        List<Sheet> tooLong) {

    /** Leaves room for captions, headers and signatures around the lines of a form. */
    private static final int MAX_ROWS = 5 * UnitTotals.MAX_UNITS;

    private static final int MAX_COLUMNS = 1_000;

    public static FormBook of(Book book) throws IOException {
        List<FormPart> parts = new ArrayList<>();
        Map<Sheet, List<Row>> titles = new LinkedHashMap<>();
        Map<Sheet, List<Row>> surroundings = new LinkedHashMap<>();
        boolean hasParticulars = false;
        List<Sheet> tooLong = new ArrayList<>();
        for (Sheet sheet : book.sheets()) {
            if (sheet.isHidden() || sheet.isEmpty() || sheet.name().equals(TemplateLayout.LISTS)) {
                continue;
            }
            int width = sheet.columns().max().orElse(0) + 1;
            if (width > MAX_COLUMNS || sheet.lines(1).limit(MAX_ROWS + 1L).count() > MAX_ROWS) {
                tooLong.add(sheet);
                continue;
            }
            List<Row> rows =
                    sheet
                            .grid(IntStream.range(0, width).toArray(), 1, false)
                            .first(MAX_ROWS, Integer.MAX_VALUE)
                            .stream()
                            .filter(row -> !row.texts().isEmpty())
                            .toList();
            List<FormPart> own = new ArrayList<>(SheetParts.of(sheet, rows));
            hasParticulars |= own.removeIf(Particulars::areAllOf);
            hasParticulars |= !own.isEmpty()
                    && outside(rows, own).stream()
                            .anyMatch(row -> Particulars.isHeader(row)
                                    || (row.line() > own.get(0).body().get(0).line() && Particulars.areAllOf(row)));
            parts.addAll(own);
            titles.put(sheet, outside(own.isEmpty() ? rows : own.get(0).above(), own));
            surroundings.put(sheet, outside(rows, own));
        }
        return new FormBook(parts, titles, surroundings, hasParticulars, tooLong);
    }

    /** Without the rows that number columns, since they stand between a label and its value. */
    private static List<Row> outside(List<Row> rows, List<FormPart> parts) {
        Set<Long> inside = parts.stream()
                .flatMap(part -> Stream.concat(part.header().stream(), part.body().stream()))
                .map(Row::line)
                .collect(Collectors.toSet());
        return rows.stream()
                .filter(row -> !inside.contains(row.line()) && !PartRows.isNumbering(row))
                .toList();
    }

    public static UnreadableFileException tooManySections() {
        return new UnreadableFileException(
                "too-many-rows", Message.of("section.too-many").with("max", FormSections.MAX));
    }

    private static UnreadableFileException tooManyLines() {
        return new UnreadableFileException(
                "too-many-rows", Message.of("section.too-many-lines").with("max", UnitTotals.MAX_UNITS));
    }

    public static UnreadableFileException tooLarge(Sheet sheet) {
        return new UnreadableFileException(
                "too-many-rows",
                Message.of("section.too-large")
                        .with("sheet", Decisions.shown(sheet.name()))
                        .with("rows", MAX_ROWS)
                        .with("columns", MAX_COLUMNS)
                        .with("max", UnitTotals.MAX_UNITS));
    }

    /** Refuses more lines in some of its parts than a form can have. */
    public static void limitLines(Collection<FormPart> parts) throws UnreadableFileException {
        long lines = parts.stream()
                .flatMap(part -> part.lines().stream())
                .map(FixedForm::key)
                .distinct()
                .count();
        if (lines > UnitTotals.MAX_UNITS) {
            throw tooManyLines();
        }
    }

    public boolean isWithoutTables(Sheet sheet) {
        return parts.stream().noneMatch(part -> part.sheet().equals(sheet));
    }

    /** The rows of a sheet that no reader of a table judges: titles, captions, and the footers that are cut off. */
    public List<Row> unread(Sheet sheet) {
        List<FormPart> own =
                parts.stream().filter(part -> part.sheet().equals(sheet)).toList();
        return surroundings.getOrDefault(sheet, List.of()).stream()
                .filter(row -> own.stream()
                        .noneMatch(part -> row.line() > part.body().get(0).line() && row.line() <= part.last()))
                .toList();
    }

    /** The rows of the title sheets: those without a table that stand before the first one. */
    public List<List<Row>> covers() {
        return titles.entrySet().stream()
                .takeWhile(each -> isWithoutTables(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The rows of a part's title: that of its own sheet, unless another sheet has more of what is wanted. */
    public List<Row> titleRows(FormPart part, Function<Title, Long> wanted) {
        return Stream.concat(Stream.of(titles.getOrDefault(part.sheet(), List.of())), titles.values().stream())
                .map(rows -> Map.entry(rows, wanted.apply(new Title(rows))))
                .reduce((best, next) -> next.getValue() > best.getValue() ? next : best)
                .orElseThrow()
                .getKey();
    }

    /** A title of these rows. It takes what they lack from around the tables: on the part's sheet first, then on the others. */
    public Title title(FormPart part, List<Row> rows) {
        return new Title(
                rows,
                Stream.concat(Stream.of(part.sheet()), surroundings.keySet().stream())
                        .distinct()
                        .map(sheet -> new Title(surroundings.getOrDefault(sheet, List.of())))
                        .toList());
    }
}
