package io.landfall.reading.form;

import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.message.Message;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.contract.total.UnitTotals;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.title.Title;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The visible sheets of a workbook, seen as a form with sections.
 *
 * @param parts in the order of the workbook
 * @param titles for each sheet the rows above its first table; all its rows if it has none
 * @param tooLong the sheets that have more rows than a form can have; they are not searched
 */
public record FormBook(List<FormPart> parts, Map<Sheet, List<Row>> titles, List<Sheet> tooLong) {

    /** Leaves room for captions, headers and signatures around the lines of a form. */
    private static final int MAX_ROWS = 5 * UnitTotals.MAX_UNITS;

    private static final int MAX_COLUMNS = 1_000;

    public static FormBook of(Book book) throws IOException {
        List<FormPart> parts = new ArrayList<>();
        Map<Sheet, List<Row>> titles = new LinkedHashMap<>();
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
            List<FormPart> own = SheetParts.of(sheet, rows);
            parts.addAll(own);
            titles.put(sheet, own.isEmpty() ? rows : own.get(0).above());
        }
        return new FormBook(parts, titles, tooLong);
    }

    public static UnreadableFileException tooManySections() {
        return new UnreadableFileException(
                "too-many-rows", Message.of("section.too-many").with("max", FormSections.MAX));
    }

    public static UnreadableFileException tooManyLines() {
        return new UnreadableFileException(
                "too-many-rows", Message.of("section.too-many-lines").with("max", UnitTotals.MAX_UNITS));
    }

    /** The rows of the title sheets: those without a table that stand before the first one. */
    public List<List<Row>> covers() {
        return titles.entrySet().stream()
                .takeWhile(each -> parts.stream().noneMatch(part -> part.sheet().equals(each.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The title of a part: that of its own sheet, unless another sheet has more of what is wanted. */
    public List<Row> title(FormPart part, Function<Title, Long> wanted) {
        return Stream.concat(Stream.of(titles.getOrDefault(part.sheet(), List.of())), titles.values().stream())
                .map(rows -> Map.entry(rows, wanted.apply(new Title(rows))))
                .reduce((best, next) -> next.getValue() > best.getValue() ? next : best)
                .orElseThrow()
                .getKey();
    }
}
