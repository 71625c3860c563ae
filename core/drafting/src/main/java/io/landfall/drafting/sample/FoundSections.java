package io.landfall.drafting.sample;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.form.FormBook;
import io.landfall.reading.form.FormHead;
import io.landfall.reading.form.FormPart;
import io.landfall.reading.form.GuessedSections;
import io.landfall.reading.form.LargeSheets;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.layout.TitleUnit;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of a form with several sections, for a draft. */
public final class FoundSections {

    private static final int MAX_NAME_LENGTH = 150;

    private FoundSections() {}

    /**
     * What a section is, beside its table.
     *
     * @param roles what each of its naming fields is, in their order
     * @param headings the texts of the form's title and those above its own header, without the caption of another section
     */
    public record Head(String name, List<Role> roles, boolean hasSingleValues, List<String> headings) {}

    /** The columns that name a line. */
    public enum Role {
        LABEL,
        CODE,
        CLASSIFICATION,
        UNIT
    }

    /** A section with its table in each filled form. */
    record Found(Head head, List<FoundTable.Opened> tables) {}

    /**
     * None unless the workbook is such a form.
     *
     * @throws UnreadableFileException if it has too many sections or lines
     */
    static List<Found> of(FileFormat format, Book book) throws IOException {
        FormBook form = FormBook.of(book);
        List<GuessedSections.Section> sections = GuessedSections.of(form);
        LargeSheets.refuseForm(form);
        refuseTooLarge(sections);
        List<Found> found = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (GuessedSections.Section section : sections) {
            String language =
                    String.join("", sections.get(0).first().names()).matches("(?s).*\\p{IsCyrillic}.*") ? "ru" : "en";
            String name = name(section.first(), form, found.size() + 1, language);
            Head head = head(
                    names.add(name) ? name : name + " (" + (found.size() + 1) + ")",
                    section.forms().get(0),
                    form);
            List<FoundTable.Opened> tables = new ArrayList<>();
            for (List<FormPart> pages : section.forms()) {
                tables.add(table(format, head, pages, form, found.isEmpty(), language));
            }
            found.add(new Found(head, tables));
        }
        return found;
    }

    private static void refuseTooLarge(List<GuessedSections.Section> sections) throws UnreadableFileException {
        if (sections.size() > FormSections.MAX) {
            throw FormBook.tooManySections();
        }
        FormBook.limitLines(sections.stream()
                .flatMap(section -> section.forms().get(0).stream())
                .toList());
    }

    private static String name(FormPart part, FormBook form, int number, String language) {
        if (part.hasSingleValues()) {
            return Message.of("section.single-values").in(language);
        }
        boolean hasOwnSheet = form.parts().stream()
                        .filter(other -> other.sheet().equals(part.sheet()) && !other.hasSingleValues())
                        .count()
                == 1;
        String name =
                part.name().isEmpty() && hasOwnSheet && !part.sheet().name().matches("\\p{L}*\\.? ?\\d*(?<=\\d)|")
                        ? part.sheet().name()
                        : part.name();
        return name.isEmpty()
                ? Message.of("section.numbered").with("number", number).in(language)
                : UntrustedText.line(name, MAX_NAME_LENGTH);
    }

    private static Head head(String name, List<FormPart> pages, FormBook form) {
        List<Role> roles = new ArrayList<>(List.of(Role.LABEL));
        if (pages.stream().anyMatch(page -> page.code().isPresent())) {
            roles.add(Role.CODE);
        }
        pages.get(0).classification().ifPresent(any -> roles.add(Role.CLASSIFICATION));
        pages.get(0).unit().ifPresent(any -> roles.add(Role.UNIT));
        return new Head(name, roles, pages.get(0).hasSingleValues(), headings(pages.get(0), form));
    }

    private static List<String> headings(FormPart part, FormBook form) {
        Stream<Row> title = GuessedSections.title(form, part).stream()
                .takeWhile(row -> form.parts().stream().noneMatch(each -> each.beginsCaption(row)));
        return Stream.concat(title, part.above().stream())
                .flatMap(row -> row.texts().stream())
                .toList();
    }

    /** Each section has its own unit, so only the first has the lines of the form's title among its own. */
    private static FoundTable.Opened table(
            FileFormat format, Head head, List<FormPart> pages, FormBook form, boolean isFirst, String language)
            throws IOException {
        FormPart first = pages.get(0);
        List<Row> title = GuessedSections.title(form, first);
        List<String> names = head.hasSingleValues()
                ? namesOfSingleValues(head, language)
                : first.fields().stream().map(first.names()::get).toList();
        List<String> own = head.hasSingleValues()
                ? names
                : first.fields().stream()
                        .map(Frame.of(first.header(), 0, first.header().size()).ownNames()::get)
                        .toList();
        List<Integer> naming = head.hasSingleValues()
                ? IntStream.range(0, head.roles().size()).boxed().toList()
                : first.naming().stream().map(first.fields()::indexOf).toList();
        Map<String, String> titles = new LinkedHashMap<>(TitleParameters.of(isFirst ? title : List.of()));
        Map<String, String> above = TitleParameters.of(first.above());
        titles.putAll(above);
        if (TitleUnit.usual(List.of(above.values())).isEmpty()) {
            TitleUnit.onCover(form).ifPresent(unit -> titles.put("title.unit", unit.text()));
        }
        List<String> numbers = first.numbering().stream()
                .limit(1)
                .flatMap(row -> first.fields().stream().map(row::text))
                .toList();
        FoundTable table = new FoundTable(
                format,
                "",
                CsvDialect.DEFAULT,
                names,
                own,
                Collections.nCopies(names.size(), ""),
                head.hasSingleValues()
                        ? List.of()
                        : first.fields().stream().map(field -> field + 1).toList(),
                first.sheet().name(),
                titles,
                Optional.of(new FormHead(form.title(first, title), naming, numbers)),
                List.of());
        List<Row> rows = new ArrayList<>();
        for (FormPart page : pages) {
            rows.addAll(rows(page, names.size()));
        }
        Excerpt all = new Excerpt(rows, List.of(), true, rows.size());
        return new FoundTable.Opened(table, all.grid(), all, 0, List.of());
    }

    private static List<String> namesOfSingleValues(Head head, String language) {
        Stream<Message> code =
                head.roles().contains(Role.CODE) ? Stream.of(Message.of("section.code")) : Stream.empty();
        return Stream.of(Stream.of(Message.of("section.label")), code, Stream.of(Message.of("section.value")))
                .flatMap(Function.identity())
                .map(name -> name.in(language))
                .toList();
    }

    /** The last field of a page is the last of the table, also where a single value has no code. */
    private static List<Row> rows(FormPart page, int width) throws IOException {
        List<Integer> fields = page.fields();
        int[] fieldOfColumn = IntStream.rangeClosed(0, fields.get(fields.size() - 1))
                .map(fields::indexOf)
                .toArray();
        fieldOfColumn[fieldOfColumn.length - 1] = width - 1;
        Set<Long> lines = page.rows().stream().map(Row::line).collect(Collectors.toSet());
        return page
                .view()
                .grid(fieldOfColumn, page.body().get(0).line(), true)
                .first(page.last(), Integer.MAX_VALUE)
                .stream()
                .filter(row -> lines.contains(row.line()))
                .toList();
    }
}
