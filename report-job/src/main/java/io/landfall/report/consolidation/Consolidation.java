package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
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
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;

/**
 * The report of a fixed form: its sheets for all senders and for each, in the layout of a sender's own file or of an uploaded
 * {@link EmptyWorkbook}. docs/reference/reports/consolidated.md has the rules.
 */
public final class Consolidation {
    private static final int MAX_NAMED = 20;

    private final ReportSource source;
    private final FormQueries queries;
    private final DatasetContract contract;
    private final FixedForm form;
    private final Optional<Days> days;
    private final List<SentBook> sent;
    private final List<Message> gaps = new ArrayList<>();
    private final List<Message> hints = new ArrayList<>();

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
            FormTotals totals = new FormTotals(
                    design.blocks().get(0).figures().values(), contract, queries.datasets(), queries.figures());
            return fill(title, List.of(withTrueHeads(design, totals)), totals);
        }
        Map<String, String> figures = FormColumns.totalsOf(contract);
        FormTotals totals = new FormTotals(figures.values(), contract, List.of(), queries.figures());
        if (figures.values().stream().allMatch(totals::isEmpty)) {
            throw new ReportRefusedException(Message.of("consolidated.no-figures"));
        }
        return fill(title, lent(FilledSection.of(contract, figures, totals), totals), totals);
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

    /** The sheets of the best file, and a plain one for the sections that it can't lend. */
    private List<Design> lent(List<FilledSection> sections, FormTotals totals) {
        boolean isOfSeveralPeriods = days.filter(all -> all.first().isBefore(form.firstDay(all.last())))
                .isPresent();
        Optional<LentLayout> best = sent.stream()
                .filter(lender ->
                        lender.first().day().equals(sent.get(0).first().day())
                                || lender.tables().stream().allMatch(SentForm::fitsLaterPeriods))
                .map(lender -> new LentLayout(lender, sent, sections))
                .min(LentLayout.BEST_FIRST);
        List<Design> designs = new ArrayList<>();
        best.ifPresent(layout -> layout.designs(totals::ofAll)
                .forEach(design -> designs.add(isOfSeveralPeriods ? withTrueHeads(design, totals) : design)));
        List<FilledSection> rest = best.map(LentLayout::lacking).orElse(sections);
        if (!rest.isEmpty()) {
            NavigableMap<CellAddress, String> title = sent.isEmpty()
                    ? new TreeMap<>()
                    : new FormTitle(sent.get(0).first(), sent.get(0).comparable(sent)).above();
            designs.add(withTrueHeads(PlainDesign.of(contract, title, rest), totals));
        }
        return designs;
    }

    private Design withTrueHeads(Design design, FormTotals totals) {
        days.map(period -> new Heads(period, form.months(), totals::isAdded).fit(design))
                .filter(kept -> !kept.isEmpty())
                .ifPresent(kept ->
                        hints.add(Message.of("consolidated.heads").with("heads", Phrases.first(kept, MAX_NAMED))));
        return design;
    }

    /** The unit in the senders' titles. Each section has its own, which stays where it stands. */
    private Optional<String> unit(Design design) {
        if (!design.isUploaded()
                && !contract.get(ContractKeys.FORM_SECTIONS).all().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> unit = sent.stream()
                .map(SentBook::first)
                .flatMap(each -> FormTitle.unit(
                        Sheets.rows(each.texts(), 0, each.header()).values())
                        .stream())
                .findFirst();
        Optional<String> stated = FormTitle.unit(
                Sheets.rows(design.texts(), 0, design.blocks().get(0).lines().firstKey())
                        .values());
        if (unit.isPresent() && stated.isPresent() && !unit.map(FixedForm::key).equals(stated.map(FixedForm::key))) {
            gaps.add(Message.of("consolidated.unit").with("unit", unit.get()));
        }
        return unit;
    }

    private byte[] fill(String title, List<Design> designs, FormTotals totals) throws IOException {
        Optional<String> unit = unit(designs.get(0));
        Function<Design, SheetTexts> texts = design -> new SheetTexts(design, contract, days, unit, source.language());
        queries.warnOfFiles();
        List<String> doubts = queries.warnings();
        ConsolidatedBook book = new ConsolidatedBook(designs, totals::scale, totals::hasMeans, source.language());
        book.add(
                in(Message.of("consolidated.sheet")),
                design -> texts.apply(design).ofAll(),
                totals::ofAll,
                !gaps.isEmpty() || queries.isInDoubt());
        for (String sender : totals.senders()) {
            List<String> names = Stream.concat(
                            Stream.of(name(sender)),
                            source.files().all().stream()
                                    .filter(file -> file.sender().equals(sender))
                                    .map(SourceFile::name))
                    .toList();
            book.add(
                    name(sender),
                    design -> texts.apply(design).of(name(sender)),
                    (line, figure) -> totals.of(sender, line, figure),
                    !gaps.isEmpty()
                            || doubts.stream().anyMatch(doubt -> names.stream().anyMatch(doubt::contains)));
        }
        return book.finish(title, notes(doubts, totals.senders()));
    }

    /** What the report covers, then the doubts, then all other remarks. */
    private List<String> notes(List<String> doubts, List<String> senders) {
        List<Message> scope = new ArrayList<>();
        days.ifPresent(period -> scope.add(Message.of("consolidated.period").with("days", PeriodText.ends(period))));
        if (!senders.isEmpty()) {
            scope.add(Message.of("consolidated.senders").with("count", senders.size()));
        }
        return Stream.of(
                        scope.stream().map(this::in),
                        gaps.stream().map(this::in),
                        doubts.stream(),
                        hints.stream().map(this::in),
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
