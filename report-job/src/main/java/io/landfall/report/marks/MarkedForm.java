package io.landfall.report.marks;

import io.landfall.contract.form.FormFile;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.LocalText;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.report.excel.SheetTexts;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.template.Mark;
import io.landfall.report.template.TemplateCheck;
import io.landfall.report.template.TemplateText;
import io.landfall.report.template.WordTexts;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.mark.FormMark;
import io.landfall.totals.mark.MarkList;
import io.landfall.totals.mark.MarkParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Word or Excel file alone as a form. It borrows the fields and queries of the dataset's standard form, so their marks work in it,
 * too. Its marks in people's words are read anew for each report, against the contract in force.
 */
public final class MarkedForm {

    private static final int QUOTED_LENGTH = 120;
    private static final Pattern CYRILLIC = Pattern.compile("\\p{IsCyrillic}");
    private static final Pattern LATIN = Pattern.compile("\\p{IsLatin}");

    private final ReportName reportName;
    private final MarkParser parser;
    private final boolean isWorkbook;
    private List<WrittenMark> marks = List.of();
    private List<MarkTable> tables = List.of();
    private String language = "";

    /** Reads a temporary copy of a template, and puts placeholders in the place of its marks. */
    public MarkedForm(Path template, ReportName reportName, MarkParser parser) throws IOException {
        this.reportName = reportName;
        this.parser = parser;
        this.isWorkbook = template.toString().endsWith(".xlsx");
        if (isWorkbook) {
            SheetTexts.change(template, this::translate);
        } else {
            WordTexts.change(template, this::translate);
        }
    }

    private void translate(List<TemplateText> texts) {
        language = languageOf(texts);
        marks = WrittenMark.in(texts, parser);
        tables = MarkTable.of(marks);
        for (MarkTable table : tables) {
            for (int i = table.marks().size() - 1; i >= 0; i--) {
                WrittenMark mark = table.marks().get(i);
                if (mark.meaning().isPresent()) {
                    mark.in().editor().replace(mark.start(), mark.end(), table.placeholder(mark));
                }
            }
        }
    }

    /** That of most of its own letters, so that a Russian protocol never says "pass". Empty if it has none. */
    private static String languageOf(List<TemplateText> texts) {
        long balance = texts.stream()
                .map(text -> text.text().replaceAll("\\{\\{[^{}]*}}", ""))
                .mapToLong(text -> CYRILLIC.matcher(text).results().count()
                        - LATIN.matcher(text).results().count())
                .sum();
        if (balance == 0) {
            return "";
        }
        return balance > 0 ? "ru" : "en";
    }

    /** Its first right mark in people's words. */
    public Optional<String> firstInWords() {
        return marks.stream()
                .filter(mark -> mark.meaning().isPresent())
                .map(WrittenMark::text)
                .findFirst();
    }

    /** Whether a row is repeated with {@code each file}. */
    public boolean hasRowForEachFile() {
        return tables.stream().anyMatch(table -> table.groups().contains(FigureTable.FILE));
    }

    /** Where its figures read another column than they name. */
    public List<Message> notes() {
        return marks.stream()
                .flatMap(mark -> mark.as(FormMark.Calculated.class))
                .flatMap(calculated -> calculated.figure().notes().stream())
                .distinct()
                .toList();
    }

    /** The form that this template makes of the standard one. */
    public FormFolder over(FormFolder standard) {
        FormFile file = standard.file();
        // The standard patterns need a query of their own.
        Map<String, String> formats =
                new HashMap<>(marks.stream().anyMatch(mark -> mark.query().isPresent()) ? file.formats() : Map.of());
        if (Recording.of(parser.contract()).isEmpty()) {
            marks.stream()
                    .filter(mark -> mark.is(FormMark.Calculated.class) && !isWholeCell(mark))
                    .forEach(mark -> formats.put(mark.name(), "#,##0.*"));
        }

        // A report checks the stored type and unit of the columns that its queries name.
        Map<String, String> queries = new HashMap<>(standard.queries());
        queries.put(
                "_columns",
                marks.stream()
                        .flatMap(mark -> Stream.concat(
                                mark.as(FormMark.Calculated.class)
                                        .flatMap(calculated -> calculated.figure().columns().stream()),
                                mark.as(FormMark.Chart.class).flatMap(FormMark.Chart::columns)))
                        .collect(Collectors.joining(" ", "-- ", "")));
        LocalText name = new LocalText(Map.of("", "{{" + MarkTable.ONCE + "." + MarkResults.TITLE + "}}"));
        return new FormFolder(
                standard.folder(),
                new FormFile(
                        name,
                        name,
                        language,
                        file.columns(),
                        file.options(),
                        formats,
                        file.charts(),
                        file.fields(),
                        file.outbox()),
                queries,
                standard.version());
    }

    /** Such a cell has its own format, and formulas may go on with its value, which is therefore not rounded. */
    private boolean isWholeCell(WrittenMark mark) {
        return isWorkbook && mark.in().text().strip().equals(mark.text());
    }

    /**
     * All mistakes in the order of the document, each with its place and the nearest right mark.
     *
     * @param parameters of the dataset's files
     */
    public List<Message> mistakes(FormQueries queries, Map<String, String> parameters) {
        MarkList list = new MarkList(parser.contract(), parameters, language);
        Map<String, MarkTable.Misplaced> misplaced = new HashMap<>();
        tables.forEach(table ->
                table.marks().forEach(mark -> table.check(mark).ifPresent(found -> misplaced.put(mark.name(), found))));
        List<WrittenMark> unpaired = Mark.unbalanced(
                marks.stream().filter(mark -> mark.section().isPresent()).toList(),
                mark -> mark.section().orElseThrow());
        List<Message> mistakes = new ArrayList<>();
        for (WrittenMark mark : marks) {
            MarkTable.Misplaced wrongPlace = misplaced.get(mark.name());
            if (mark.mistake().isPresent() || namesUnknown(mark, queries)) {
                mistakes.add(mistake(
                        mark,
                        mark.mistake().orElse(Message.of("own-form.unknown")),
                        list.nearest(mark.inner(), parser)));
            } else if (wrongPlace != null) {
                mistakes.add(
                        mistake(mark, wrongPlace.reason(), wrongPlace.better().map(word -> word.in(language))));
            } else if (unpaired.contains(mark)) {
                mistakes.add(mistake(mark, Message.of("own-form.unpaired"), Optional.empty()));
            }
        }
        return mistakes.stream().distinct().toList();
    }

    /** A section's mark is checked as that of a column, which needs no counterpart. */
    private static boolean namesUnknown(WrittenMark mark, FormQueries queries) {
        String alone =
                mark.section().map(section -> "{{|" + section.query() + "}}").orElse(mark.text());
        return !TemplateCheck.problems(
                        "", List.of(alone), query -> List.of(queries.view(query).columns()), queries::chart)
                .isEmpty();
    }

    private static Message mistake(WrittenMark mark, Message reason, Optional<String> nearest) {
        return Message.of("own-form.mistake")
                .with("place", mark.in().place())
                .with("mark", UntrustedText.line(mark.text(), QUOTED_LENGTH))
                .with("reason", reason)
                .with(
                        "remedy",
                        nearest.map(right -> Message.of("own-form.nearest").with("mark", "{{" + right + "}}"))
                                .orElse(Message.of("own-form.see-list")));
    }

    /**
     * Calculates the values and charts of its marks, and adds them to the results of a report.
     *
     * @throws ReportRefusedException if the contract has changed so that a mark is wrong
     */
    public void addResults(ReportSource source, FormQueries queries) {
        List<Message> mistakes = mistakes(queries, Map.of());
        if (!mistakes.isEmpty()) {
            throw new ReportRefusedException(Message.of("own-form.outdated")
                    .with("title", reportName.title())
                    .with("mistakes", mistakes));
        }
        new MarkResults(source, queries, this::isWholeCell).add(reportName, tables);
        MarkCharts.add(marks, source, queries);
    }
}
