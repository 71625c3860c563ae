package io.landfall.reading.layout;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.summary.FormSections;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Table;
import io.landfall.contract.template.TemplateLayout;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.form.FormBook;
import io.landfall.reading.form.FormOrigin;
import io.landfall.reading.form.FormPart;
import io.landfall.reading.form.GuessedSections;
import io.landfall.reading.form.StrayFigures;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.TitleParameters;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.question.TableQuestions;
import io.landfall.reading.row.Frame;
import io.landfall.reading.title.Title;
import io.landfall.reading.title.TitleColumns;
import java.io.IOException;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the tables of a workbook whose contract has {@code landfall.formSections}: one for each {@link FormPart} that is a section. */
final class SectionFinder {

    private final Terms terms;
    private final DatasetContract contract;
    private final Decisions decisions;
    private final SectionChoice choice;
    private final Map<String, String> parameters;

    private record Found(FormPart part, FormSection section, Map<String, String> titles, Set<String> keys) {
        Found(FormPart part, FormSection section, Map<String, String> titles) {
            this(
                    part,
                    section,
                    titles,
                    part.lines().stream().map(FixedForm::key).collect(Collectors.toSet()));
        }

        boolean has(String line) {
            return keys.contains(FixedForm.key(line));
        }
    }

    /** Adds what the title lines say to {@code parameters}. */
    SectionFinder(Terms terms, Map<String, String> parameters) {
        this.terms = terms;
        this.contract = terms.contract();
        this.decisions = terms.decisions();
        this.choice = new SectionChoice(contract);
        this.parameters = parameters;
    }

    List<Table> tables(int entry, Book book) throws IOException {
        FormBook form = FormBook.of(book);
        Map<FormPart, FormSection> known = choice.of(form.parts());
        refuseTooLarge(form, known);
        refuseOtherFile(known);
        refuseSideBySide(known.keySet());
        askAboutOthers(book, form, known);
        askAboutStrays(form, known.keySet());
        // The sheets of one workbook may be the forms of several months or senders.
        Map<List<Object>, List<Found>> filled = new LinkedHashMap<>();
        for (Map.Entry<FormPart, FormSection> each : known.entrySet()) {
            FormPart part = each.getKey();
            List<Row> title = form.titleRows(part, this::valuesIn);
            TitleParameters.add(parameters, TitleParameters.of(title), contract);
            Map<String, String> values = TitleColumns.values(form.title(part, title), terms);
            filled.computeIfAbsent(
                            List.of(values, isFormOfSheet() ? part.sheet().name() : ""), any -> new ArrayList<>())
                    .add(new Found(part, each.getValue(), values));
        }
        List<Table> tables = new ArrayList<>();
        for (List<Found> one : filled.values()) {
            askAboutMissing(one);
            askAboutRepeated(one);
            for (Found found : one) {
                tables.addAll(decisions.onSheet(
                        form.titles().size() > 1 ? found.part().sheet().name() : "",
                        () -> List.of(table(entry, form, found, one))));
            }
        }
        return tables;
    }

    private boolean isFormOfSheet() {
        return contract.series()
                .filter(series -> series.date() == SeriesRules.DateSource.SHEET)
                .isPresent();
    }

    /** A date counts double, since texts are also found outside the title. */
    private long valuesIn(Title title) {
        return contract.reading().fromTitle().entrySet().stream()
                .mapToLong(each -> {
                    boolean isDate = contract.columns()
                            .get(contract.indexOf(each.getKey()))
                            .type()
                            .hasDate();
                    return title.find(each.getValue(), isDate).isEmpty() ? 0 : isDate ? 2 : 1;
                })
                .sum();
    }

    private void refuseOtherFile(Map<FormPart, FormSection> known) throws UnreadableFileException {
        if (known.keySet().stream().allMatch(FormPart::hasSingleValues)) {
            throw new UnreadableFileException(
                    "missing-columns",
                    Message.of("section.none")
                            .with(
                                    "sections",
                                    names(contract.get(ContractKeys.FORM_SECTIONS)
                                            .all())));
        }
    }

    /** A large sheet beside a complete form may be left out. Otherwise the missing sections may be on it. */
    private void refuseTooLarge(FormBook form, Map<FormPart, FormSection> known) throws UnreadableFileException {
        if (!form.tooLong().isEmpty()
                && !known.values()
                        .containsAll(contract.get(ContractKeys.FORM_SECTIONS).all())) {
            throw FormBook.tooLarge(form.tooLong().get(0));
        }
        if (form.parts().size() - known.size() > FormSections.MAX
                || GuessedSections.of(form).size() > FormSections.MAX) {
            throw FormBook.tooManySections();
        }
        FormBook.limitLines(known.keySet());
    }

    /** The figures of the right table would be stored under the lines of the left one. */
    private static void refuseSideBySide(Set<FormPart> parts) throws UnreadableFileException {
        for (FormPart part : parts) {
            if (part.hasTablesSideBySide()) {
                throw new UnreadableFileException(
                        "missing-columns",
                        Message.of("section.side-by-side")
                                .with("sheet", Decisions.shown(part.sheet().name()))
                                .with("line", part.header().get(0).line()));
            }
        }
    }

    private void askAboutStrays(FormBook form, Set<FormPart> known) throws UnreadableFileException {
        List<StrayFigures> strays = new ArrayList<>();
        known.forEach(part -> StrayFigures.beside(part).ifPresent(strays::add));
        form.titles().forEach((sheet, rows) -> {
            boolean isTitlePage = form.covers().contains(rows) && valuesIn(new Title(rows)) > 0;
            if (!isTitlePage && form.isWithoutTables(sheet)) {
                StrayFigures.onSheet(sheet.name(), rows).ifPresent(strays::add);
            } else {
                StrayFigures.amongTitles(sheet.name(), form.unread(sheet), takenFrom(form.unread(sheet)))
                        .ifPresent(strays::add);
            }
        });
        for (StrayFigures stray : strays) {
            decisions.decideContent(
                    TableQuestions.otherSection(stray.sheet(), stray.line(), stray.names(), false),
                    Decisions.LEAVE_OUT);
        }
    }

    private Set<String> takenFrom(List<Row> rows) {
        Title title = new Title(rows);
        return contract.reading().fromTitle().values().stream()
                .flatMap(place -> title.find(place, false).stream())
                .collect(Collectors.toSet());
    }

    private void askAboutOthers(Book book, FormBook form, Map<FormPart, FormSection> known)
            throws UnreadableFileException {
        List<FormPart> unknown =
                form.parts().stream().filter(part -> !known.containsKey(part)).toList();
        List<FormPart> addable = GuessedSections.of(form).stream()
                .map(GuessedSections.Section::first)
                .toList();
        for (FormPart part : unknown) {
            List<String> names = part.hasSingleValues()
                    ? part.lines()
                    : part.fields().stream().map(part.names()::get).toList();
            decisions.decideContent(
                    TableQuestions.otherSection(
                            part.sheet().name(), part.body().get(0).line(), names, addable.contains(part)),
                    Decisions.LEAVE_OUT);
            if (addable.contains(part)) {
                decisions.note(Message.of("section.addable"));
            }
        }
        for (Sheet sheet : form.tooLong()) {
            decisions.decideContent(TableQuestions.longSheet(sheet.name()), Decisions.LEAVE_OUT);
        }
        List<String> hidden = book.sheets().stream()
                .filter(sheet ->
                        sheet.isHidden() && !sheet.isEmpty() && !sheet.name().equals(TemplateLayout.LISTS))
                .map(Sheet::name)
                .toList();
        if (!hidden.isEmpty()) {
            decisions.note(Message.of("sheet.hidden").with("sheets", Decisions.listed(hidden)));
        }
    }

    /** The unit above the first table if it is not the declared one. It may hold for later sections, which then ask too. */
    private Optional<TitleUnit> changedUnit(Found first) throws IOException {
        Optional<TitleUnit> declared = TitleUnit.declared(choice.local(first.section(), List.of()));
        return TitleUnit.above(SheetHead.of(first.part()).frame())
                .filter(unit -> declared.filter(unit::differsFrom).isPresent());
    }

    private void askAboutMissing(List<Found> form) throws UnreadableFileException {
        List<FormSection> missing =
                new ArrayList<>(contract.get(ContractKeys.FORM_SECTIONS).all());
        form.forEach(found -> missing.remove(found.section()));
        missing.removeIf(section -> isLater(section, form.get(0)));
        if (!missing.isEmpty()) {
            decisions.confirms(TableQuestions.missingSections(
                    missing.stream().map(FormSection::name).toList()));
        }
    }

    /** A section that was added from a later period on has no line of its own that is due. */
    private boolean isLater(FormSection section, Found found) {
        FormSections sections = contract.get(ContractKeys.FORM_SECTIONS);
        Optional<YearMonth> month = FormOrigin.of(found.titles(), terms).month();
        List<String> own = section.lines().stream()
                .filter(line -> sections.ofLine(line).size() == 1)
                .toList();
        return !own.isEmpty()
                && own.stream()
                        .noneMatch(
                                line -> contract.get(ContractKeys.FORM_VERSIONS).isDue(line, month));
    }

    /** A copy of a sheet looks like a further page of its section, and would double its figures. */
    private void askAboutRepeated(List<Found> form) throws UnreadableFileException {
        Set<List<String>> seen = new HashSet<>();
        List<String> twice = form.stream()
                .flatMap(page -> page.section().lines().stream()
                        .filter(line -> page.has(line)
                                && !seen.add(List.of(page.section().name(), line))))
                .distinct()
                .toList();
        if (!twice.isEmpty()) {
            decisions.confirms(LineQuestions.formLines(
                    twice, List.of(Message.of("lines.twice").with("lines", Decisions.listed(twice))), true));
        }
    }

    private static Message names(List<FormSection> sections) {
        return Decisions.listed(sections.stream().map(FormSection::name).toList());
    }

    /** Of a section with several tables, a line is due in those that have it, or else in the last. */
    private static List<String> dueLines(Found found, List<Found> form) {
        List<Found> pages = form.stream()
                .filter(other -> other.section().equals(found.section()))
                .toList();
        boolean isLast = pages.get(pages.size() - 1).equals(found);
        return found.section().lines().stream()
                .filter(line -> found.has(line) || (isLast && pages.stream().noneMatch(page -> page.has(line))))
                .toList();
    }

    /** Single values have no header, so the names of the columns stand in for it: label, perhaps code, and figure. */
    private static FormSection named(FormSection section, FormPart part) {
        List<String> columns = new ArrayList<>(section.headers().keySet());
        if (part.code().isEmpty()) {
            columns.subList(1, columns.size() - 1).clear();
        }
        Map<String, String> headers = new LinkedHashMap<>();
        columns.forEach(column -> headers.put(column, column));
        return new FormSection(section.name(), headers, section.lines(), section.unit());
    }

    /** A section without a unit of its own takes that of the title sheet, or else a changed one of the first section. */
    private Table table(int entry, FormBook book, Found found, List<Found> form) throws IOException {
        FormSection section = found.part().hasSingleValues()
                ? named(found.section(), found.part())
                : choice.widened(found.section(), found.part());
        Optional<TitleUnit> changed = changedUnit(form.get(0));
        if (changed.isPresent() && section.unit().isEmpty()) {
            section = new FormSection(
                    section.name(),
                    section.headers(),
                    section.lines(),
                    form.get(0).section().unit());
        }
        Optional<TitleUnit> unit = TitleUnit.onCover(book).or(() -> changed);
        return table(entry, found, section.withLines(dueLines(found, form)), unit);
    }

    private Table table(int entry, Found found, FormSection section, Optional<TitleUnit> unit) throws IOException {
        SheetHead head = SheetHead.of(found.part());
        DatasetContract local = choice.local(section, section.lines());
        Frame frame = found.part().hasSingleValues()
                ? head.frame().withNames(List.copyOf(section.headers().values()))
                : new ColumnNames(local).withoutGroups(head.frame());

        Map<String, String> titles = new HashMap<>(found.titles());
        contract.get(ContractKeys.FROM_SECTION).keySet().forEach(column -> titles.put(column, section.name()));
        return new BookFinder(new Terms(local, decisions, terms.declared()))
                .table(entry, head.with(frame), new TableFinder.FormTitle(titles, unit));
    }
}
