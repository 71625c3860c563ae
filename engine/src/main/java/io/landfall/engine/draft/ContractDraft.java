package io.landfall.engine.draft;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.inspection.InspectContent;
import io.landfall.engine.inspection.ZipContent;
import io.landfall.engine.layout.GuessedSheets;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.validation.RejectedRow;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A contract that was drafted from files, and tried on them.
 *
 * @param yaml the document
 * @param contract the same, as the job reads it
 * @param trials what it makes of each file's rows, with the likeliest answer to each question
 * @param waiting what these files would wait for
 */
public record ContractDraft(String yaml, DatasetContract contract, List<ContractTrial> trials, List<Message> waiting) {
    private static final int MOST_REJECTS = 20;
    private static final int MAX_MONTHLY_ROWS = 100_000;

    /**
     * Drafts a contract from all rows of some files. The first one gives the declared spelling.
     *
     * @param dataset name of the dataset; empty: taken from the first file's name
     * @param charset {@link io.landfall.contract.dataset.CsvDialect#FIND_CHARSET}, or the charset of a text
     * @throws UnreadableFileException if a file can't be read as any supported format
     */
    public static ContractDraft of(List<SourceFile> files, String dataset, String charset, Questions questions)
            throws IOException {
        return ofAdditions(files, dataset, charset, questions).withSeries(files, files, questions);
    }

    /** This draft of some files with the series that they show together with related ones. */
    public ContractDraft withSeries(List<SourceFile> files, List<SourceFile> all, Questions questions)
            throws IOException {
        Map<String, Object> series = new LinkedHashMap<>(DraftSeries.of(contract, all));
        series.computeIfPresent("dateColumn", (key, name) -> questions.name(name.toString()));
        return series.isEmpty() ? this : tried(documentWith(series), files);
    }

    /** A draft of one file as release 1.1 can read it. */
    public ContractDraft withoutSeries() {
        String older = documentWith(Map.of());
        return new ContractDraft(older, read(older), trials, waiting);
    }

    private String documentWith(Map<String, Object> series) {
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        Edits.apply(List.of(Edit.of("", Attribute.SERIES, series)), editor);
        if ("snapshots".equals(series.get("kind"))) {
            Edits.apply(List.of(Edit.of("", Attribute.SUMS, "")), editor); // stocks and balances add up within a date
        }
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    private static ContractDraft ofAdditions(
            List<SourceFile> files, String dataset, String charset, Questions questions) throws IOException {
        DraftAsker asker = new DraftAsker(questions);
        Decisions decisions = new Decisions(Map.of(), asker);
        DraftColumns columns = new DraftColumns(questions);
        List<FileKind> kinds =
                files.stream().map(file -> FileKind.of(file.name())).toList();
        List<FoundTable> tables = new ArrayList<>();
        List<DraftCompanion> companions = List.of();
        for (SourceFile file : files) {
            try (Container container = Container.open(file.original(), ContentLimits.DEFAULT)) {
                FoundTable table = add(container, FileKind.of(file.name()), charset, columns, decisions);
                tables.add(table);
                companions = companions.isEmpty()
                        ? DraftCompanion.of(
                                file.original(), container, table.dialect().charset())
                        : companions;
            }
        }
        FoundTable first = tables.get(0);
        Set<String> open = new TreeSet<>(asker.open());
        if (first.dialect().delimiter() == ';' && columns.lacksDecimalSign()) {
            open.add(Question.Kind.DECIMAL.topic(""));
        }
        DraftWriter writer = new DraftWriter(kinds, first, columns.withNotation(first.dialect()), open, companions);
        String name = dataset.isEmpty() ? CleanNames.dataset(kinds.get(0).stem()) : dataset;
        List<ColumnDraft> drafts = columns.drafts(first);
        ContractDraft draft = tried(writer.write(name, drafts, columns.leftOut(), Optional.empty()), files);
        return draft.monthColumn()
                .map(month -> writer.write(name, drafts, columns.leftOut(), Optional.of(month)))
                .map(yaml -> new ContractDraft(yaml, read(yaml), draft.trials, draft.waiting))
                .orElse(draft);
    }

    /** The report's column of dates, if the table is no recording, and gives a few monthly workbooks of a handy size. */
    private Optional<String> monthColumn() {
        Optional<String> time = contract.report()
                .filter(report -> report.form().equals(ReportBinding.TABLE_FORM) && trial().rows() <= MAX_MONTHLY_ROWS)
                .map(report -> report.columns().get("time"));
        return time.filter(name -> trial().stored().result().columns().stream()
                .filter(column -> column.name().equals(name) && !column.least().isEmpty())
                .anyMatch(column -> months(column.most()) - months(column.least()) < 12));
    }

    /** Months since the year 0, of a day or time in ISO 8601. */
    private static int months(String time) {
        int dash = time.indexOf('-', 1);
        return 12 * Integer.parseInt(time, 0, dash, 10) + Integer.parseInt(time, dash + 1, dash + 3, 10);
    }

    private static DatasetContract read(String yaml) {
        return ContractReader.read("the draft", yaml.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds the tables of a file to the columns, and returns the first. */
    private static FoundTable add(
            Container container, FileKind name, String charset, DraftColumns columns, Decisions decisions)
            throws IOException {
        int entry = largestTable(container);
        FileFormat format = Formats.recognise(container, entry);
        List<Sheet> sheets = format.hasSheets() ? GuessedSheets.of(Formats.book(format, container, entry)) : List.of();
        FoundTable first = sheets.isEmpty()
                ? FoundTable.of(container, entry, name, charset, decisions)
                : FoundTable.of(format, sheets.get(0), decisions);
        columns.add(first, decisions);
        for (Sheet further : sheets.stream().skip(1).toList()) {
            columns.addSheet(FoundTable.of(format, further, decisions), decisions);
        }
        return first;
    }

    /** Of a zip, the likely table with the most bytes at its start. */
    private static int largestTable(Container container) throws IOException {
        List<Container.Entry> entries = ZipContent.likelyTables(container.entries());
        if (entries.isEmpty()) {
            throw new UnreadableFileException("no-entries", Message.of("zip.empty"));
        }
        int best = entries.get(0).number();
        long most = -1;
        for (Container.Entry entry : entries.subList(0, entries.size() == 1 ? 0 : Math.min(entries.size(), 100))) {
            if (entry.name().matches("(?is).*(readme|licen[cs]e|\\.(pdf|docx?|png|jpe?g|ya?ml|md|zip)$).*")) {
                continue;
            }
            if (container.document(entry.number()) != Container.Document.NONE) {
                best = most < 0 ? entry.number() : best;
                most = Math.max(most, 0);
                continue;
            }
            try (InputStream in = container.open(entry.number())) {
                int length = in.readNBytes(1 << 20).length;
                best = length > most ? entry.number() : best;
                most = Math.max(most, length);
            }
        }
        return best;
    }

    /** A draft with this document, which people may have edited. */
    public static ContractDraft tried(String yaml, List<SourceFile> files) throws IOException {
        DatasetContract contract = read(yaml);
        List<ContractTrial> trials = new ArrayList<>();
        Map<String, Message> waiting = new LinkedHashMap<>();
        Decisions.Asker assume = question -> {
            waiting.putIfAbsent(question.id(), question.text());
            return Decisions.Asker.ASSUME.ask(question);
        };
        for (SourceFile file : files) {
            try {
                trials.add(ContractTrial.of(
                        contract,
                        file,
                        new InspectContent(contract, Long.MAX_VALUE).inspect(file.original(), assume),
                        0));
            } catch (UnreadableFileException e) {
                // A large file asks only after its rows are read.
                Question question = e.question().orElseThrow(() -> e);
                trials.add(ContractTrial.of(
                        contract,
                        file,
                        new InspectContent(contract, Long.MAX_VALUE, Map.of(question.id(), assume.ask(question)))
                                .inspect(file.original(), assume),
                        0));
            }
        }
        return new ContractDraft(yaml, contract, trials, List.copyOf(waiting.values()));
    }

    /** What it makes of the first file. */
    public ContractTrial trial() {
        return trials.get(0);
    }

    /**
     * The draft as a proposal.
     *
     * @param path of the file below the inbox
     * @param names what columns are called instead of what their headers give
     * @param files what moves into the dataset's folder when it is accepted
     */
    public ProposedContract proposed(
            String path, List<ProposedContract.Question> questions, Map<String, String> names, List<String> files) {
        ContractTrial trial = trial();
        long rows = trial.rows();
        List<RejectedLine> rejects = trial.violations().stream()
                .flatMap(violation -> violation.examples().stream())
                .sorted(Comparator.comparingLong(RejectedRow::line))
                .limit(MOST_REJECTS)
                .map(row -> new RejectedLine(row.line(), row.coded()))
                .toList();
        return new ProposedContract(
                contract.dataset(),
                yaml,
                path,
                rows,
                rows - trial.rejected(),
                trial.stored().result(),
                rejects,
                questions,
                names,
                files);
    }
}
