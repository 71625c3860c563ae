package io.landfall.report.consolidation;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.figure.FormColumns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The report of a fixed form: a sheet of all senders and one of each, in the layout of a sender's own file or of an uploaded
 * {@link EmptyWorkbook}. docs/reference/reports/consolidated.md has the rules.
 */
public final class Consolidation {
    private static final int MAX_NAMED = 20;

    private final ReportSource source;
    private final FormQueries queries;
    private final DatasetContract contract;
    private final FixedForm form;
    private final Optional<Days> days;
    private final List<SentForm> sent;
    private final List<Message> gaps = new ArrayList<>();

    /**
     * Reads the files that may lend their layout.
     *
     * @throws ReportRefusedException unless the dataset is a fixed form
     */
    public Consolidation(ReportSource source, FormQueries queries) throws IOException {
        this.source = source;
        this.queries = queries;
        this.contract = source.contract();
        this.form = TotalRules.of(contract)
                .form()
                .orElseThrow(() -> new ReportRefusedException(
                        Message.of("consolidated.no-form").with("dataset", contract.title())));
        this.days = queries.daysOfRows();
        this.sent = SentForms.read(source, days.orElse(Days.ALL), queries.hdfs());
    }

    /** Whether a form is filled so. A copy of the shipped one that has got a template is filled by its marks. */
    public static boolean fills(FormFolder form, String language) {
        return Files.exists(form.folder().resolve(FormColumns.FILE))
                || (form.name().equals(ReportBinding.CONSOLIDATED_FORM)
                        && form.workbook(language).isEmpty()
                        && !Files.exists(form.template(language)));
    }

    public String title(String ofForm) {
        return days.map(period -> PeriodText.filled(
                        ofForm + " " + PeriodText.FOR_PERIOD, PeriodText.of(period), source.language()))
                .orElse(ofForm);
    }

    /** The filled workbook, with this title among its properties. */
    public byte[] workbook(String title) throws IOException {
        Optional<Path> template = source.form().workbook(source.language());
        if (template.isPresent()) {
            Design design = uploaded(template.get());
            FormTotals totals =
                    new FormTotals(design.figures().values(), contract, queries.datasets(), queries.figures());
            return fill(title, withTrueHeads(design, totals), totals);
        }
        Map<String, String> figures = FormColumns.totalsOf(contract);
        FormTotals totals = new FormTotals(figures.values(), contract, List.of(), queries.figures());
        figures.values().removeIf(totals::isEmpty);
        if (figures.isEmpty()) {
            throw new ReportRefusedException(Message.of("consolidated.no-figures"));
        }
        return fill(title, lent(figures, totals), totals);
    }

    private Design uploaded(Path template) throws IOException {
        FormColumns chosen;
        try {
            chosen = FormColumns.read(Files.readAllBytes(template.resolveSibling(FormColumns.FILE)));
        } catch (FormRefusedException e) {
            throw new ReportRefusedException(e.coded(), e);
        }
        EmptyWorkbook empty = EmptyWorkbook.of(Files.readAllBytes(template), form);
        List<String> unmatched = empty.columns().unmatched();
        if (!unmatched.isEmpty()) {
            gaps.add(Message.of("consolidated.unmatched").with("lines", Phrases.first(unmatched, MAX_NAMED)));
        }
        if (!chosen.isConfirmed()) {
            gaps.add(Message.of("consolidated.unconfirmed"));
        }
        return empty.design(chosen, form.months() == 12);
    }

    private Design lent(Map<String, String> figures, FormTotals totals) {
        List<String> lines = totals.lines();
        boolean isOfSeveralPeriods = days.filter(all -> all.first().isBefore(form.firstDay(all.last())))
                .isPresent();
        // A sender may have typed over formulas, or pasted values.
        return sent.stream()
                .filter(lender -> lender.day().equals(sent.get(0).day()) || lender.fitsLaterPeriods())
                .flatMap(lender -> lender.design(titleOf(lender), lines, figures).stream())
                .max(Comparator.comparingLong(Design::formulas))
                .map(design -> isOfSeveralPeriods ? withTrueHeads(design, totals) : design)
                .orElseGet(() -> withTrueHeads(
                        PlainDesign.of(
                                contract,
                                sent.isEmpty()
                                        ? new TreeMap<>()
                                        : titleOf(sent.get(0)).above(),
                                lines,
                                figures),
                        totals));
    }

    private Design withTrueHeads(Design design, FormTotals totals) {
        days.map(period -> new Heads(period, form.months(), totals::isAdded).fit(design))
                .filter(kept -> !kept.isEmpty())
                .ifPresent(kept ->
                        gaps.add(Message.of("consolidated.heads").with("heads", Phrases.first(kept, MAX_NAMED))));
        return design;
    }

    /** Only files of one kind can be compared: the others have a row of the title in one text. */
    private FormTitle titleOf(SentForm lender) {
        return new FormTitle(
                lender,
                sent.stream()
                        .filter(other -> !other.equals(lender)
                                && other.sheet().isPresent() == lender.sheet().isPresent())
                        .findFirst());
    }

    private byte[] fill(String title, Design design, FormTotals totals) throws IOException {
        Optional<String> unit = sent.stream()
                .flatMap(each -> FormTitle.unit(
                        Sheets.rows(each.texts(), 0, each.header()).values())
                        .stream())
                .findFirst();
        Optional<String> stated = FormTitle.unit(
                Sheets.rows(design.texts(), 0, design.lines().firstKey()).values());
        if (unit.isPresent() && stated.isPresent() && !unit.map(FixedForm::key).equals(stated.map(FixedForm::key))) {
            gaps.add(Message.of("consolidated.unit").with("unit", unit.get()));
        }
        SheetTexts texts = new SheetTexts(design, contract, days, unit, source.language());
        List<String> senders = totals.senders();
        List<String> remarks = remarks();
        ConsolidatedBook book = new ConsolidatedBook(design, totals::scale, source.language());
        book.add(
                in(Message.of("consolidated.sheet")),
                texts.ofAll(),
                totals::ofAll,
                warnings(remarks.stream()),
                notes(senders));
        for (String sender : senders) {
            List<String> names = Stream.concat(
                            Stream.of(name(sender)),
                            source.files().all().stream()
                                    .filter(file -> file.sender().equals(sender))
                                    .map(SourceFile::name))
                    .toList();
            book.add(
                    name(sender),
                    texts.of(name(sender)),
                    (line, figure) -> totals.of(sender, line, figure),
                    warnings(remarks.stream().filter(remark -> names.stream().anyMatch(remark::contains))),
                    notes(List.of()));
        }
        return book.finish(title);
    }

    private String[] notes(List<String> senders) {
        List<Message> notes = new ArrayList<>();
        days.ifPresent(period -> notes.add(Message.of("consolidated.period").with("days", PeriodText.ends(period))));
        if (!senders.isEmpty()) {
            notes.add(Message.of("consolidated.senders").with("count", senders.size()));
        }
        return notes.stream().map(this::in).toArray(String[]::new);
    }

    private List<String> warnings(Stream<String> remarks) {
        return Stream.concat(gaps.stream().map(this::in), remarks).toList();
    }

    private List<String> remarks() {
        queries.warnOfFiles();
        return Stream.of(
                        queries.warnings().stream(),
                        queries.result("excused").rows().stream().map(row -> row.getString(1)),
                        queries.remarks().stream().map(this::in))
                .flatMap(remarks -> remarks)
                .distinct()
                .toList();
    }

    private String name(String sender) {
        return sender.isEmpty() ? in(Message.of("totals.empty")) : sender;
    }

    private String in(Message message) {
        return message.in(source.language());
    }
}
