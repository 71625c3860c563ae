package io.landfall.drafting.draft;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.title.TitleColumns;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A contract that was drafted from files.
 *
 * @param yaml the document
 * @param contract the same, as the job reads it
 * @param trials what it makes of each file's rows, with the likeliest answer to each question; none in a {@link FolderDraft}
 * @param waiting what these files would wait for
 * @param headers the headers of its files, if they differ; empty after {@link #triedOn}
 * @param inspections of the files that this very contract was tried on
 * @param findRules finds the formulas that hold in all rows; only {@link #rules} calls it
 */
public record ContractDraft(
        String yaml,
        DatasetContract contract,
        List<ContractTrial> trials,
        List<Message> waiting,
        List<HeaderHistory.File> headers,
        Map<SourceFile, Inspection> inspections,
        Function<ContractDraft, List<String>> findRules) {
    static final String LACKS_TIME =
            "# The time of a row needs a formula. For that, draft again with duckdb_jdbc.jar beside the program.\n";

    private static final int MOST_REJECTS = 20;

    /**
     * Drafts a contract from all rows of some files, and tries it on them.
     *
     * @param dataset name of the dataset; empty: taken from the first file's name
     * @param charset {@link io.landfall.contract.dataset.CsvDialect#FIND_CHARSET}, or the charset of a text
     * @throws UnreadableFileException if a file can't be read as any supported format
     */
    public static ContractDraft of(List<SourceFile> files, String dataset, String charset, Questions questions)
            throws IOException {
        SampleSize size = SampleSize.allOf(
                files.size(),
                files.stream().mapToLong(file -> file.original().length()).sum());
        FileSample first = FileSample.read(files.get(0), charset, size, List.of());
        List<FileSample> samples = new ArrayList<>(List.of(first));
        samples.addAll(FileThreads.each(
                files.subList(1, files.size()),
                file -> FileThreads.isText(file)
                        ? first.alike(file)
                        : FileSample.read(file, charset, size, List.of())));
        String stem = SectionsDraft.fits(samples)
                ? SectionsDraft.nameOfForm(samples)
                : FileKind.stem(files.get(0).name());
        String name = dataset.isEmpty() ? CleanNames.dataset(stem) : dataset;
        return TableDraft.of(samples, name, "", questions).triedOn(files);
    }

    /** Whether a recording's calculated time is left out, since there is no DuckDB. */
    public boolean lacksTime() {
        return yaml.contains(LACKS_TIME);
    }

    public ContractDraft triedOn(List<SourceFile> files) throws IOException {
        ContractDraft tried = tried(yaml, files);
        return new ContractDraft(yaml, contract, tried.trials, tried.waiting, List.of(), tried.inspections, findRules);
    }

    /** The formulas that hold in all rows of a table. The document does not declare them. */
    List<String> rules() {
        return Recording.of(contract).isPresent() ? List.of() : findRules.apply(this);
    }

    /** This draft with its {@link #rules} as warnings. */
    public ContractDraft withRules() {
        List<Map<String, String>> rules = rules().stream()
                .<Map<String, String>>map(formula -> new TreeMap<>(Map.of("formula", formula, "broken", "warn")))
                .toList();
        return rules.isEmpty()
                ? this
                : edited(editor -> Edits.apply(List.of(Edit.of("", Attribute.RULES, rules)), editor));
    }

    /** The document with its {@link #rules} as comments. */
    public String yamlWithRemarks() {
        String rules = rules().stream()
                .map(formula -> "  #     - {formula: " + Json.text(formula) + ", broken: warn}\n")
                .collect(Collectors.joining());
        String head = "\ncustomProperties:\n";
        return rules.isEmpty()
                ? yaml
                : yaml.replace(
                        head,
                        head
                                + "  # These rules hold in all rows. Without the #, a file that breaks one gets a warning.\n"
                                + "  # - property: landfall.rules\n  #   value:\n" + rules);
    }

    /** This draft without the series and the other properties that release 1.1 can't read, for use until the upgrade is finished. */
    public ContractDraft withoutNewProperties() {
        return edited(editor -> {
            List<Edit> edits = new ArrayList<>(List.of(Edit.of("", Attribute.SERIES, Map.of())));
            if (TotalRules.of(contract).isSnapshots()
                    || !contract.overview().summaries().last().isEmpty()) {
                // That release would add stocks and running totals over time.
                editor.removeProperty(editor.root(), "landfall.overview");
            }
            if (contract.overview().summaries().form().isPresent()) {
                // That release would add across the lines.
                editor.setProperty(editor.root(), "landfall.overview", Map.of("sums", List.of()));
                edits.add(Edit.of("", Attribute.FIXED_FORM, ""));
            }
            if (Recording.of(contract)
                    .filter(run -> run.time() instanceof TimeBase.Elapsed)
                    .isPresent()) {
                edits.add(Edit.of("", Attribute.RECORDING, ""));
            }
            TitleColumns.ofSender(contract).ifPresent(column -> edits.add(Edit.of("", Attribute.SENDERS, "")));
            contract.reading().fromTitle().keySet().forEach(column -> edits.add(Edit.of(column, Attribute.HEADER, "")));
            contract.get(ContractKeys.SIGN).keySet().forEach(column -> edits.add(Edit.of(column, Attribute.SIGN, "")));
            Edits.apply(edits, editor);
            editor.removeProperty(editor.root(), ReadingRules.TITLE_UNIT);
            editor.removeProperty(editor.root(), ReadingRules.ODD_VALUES);
            editor.removeProperty(editor.root(), ContractKeys.OUTBOX_LIMIT.property());
            contract.reading().open().stream()
                    .filter(OpenTypes::isTopic)
                    .forEach(topic -> editor.removeItem(editor.root(), OpenTypes.PROPERTY, topic));
            editor.root()
                    .withArray("/schema/0/properties")
                    .removeIf(column ->
                            editor.property(column, ReadingRules.FROM_GROUP).isNumber());
        });
    }

    /** This draft with another document. Its trials stay. */
    public ContractDraft edited(Consumer<ContractEditor> change) {
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        change.accept(editor);
        String changed = new String(editor.document(), StandardCharsets.UTF_8);
        return new ContractDraft(changed, DraftYaml.read(changed), trials, waiting, headers, Map.of(), findRules);
    }

    /** A draft with this document, which people may have edited. */
    public static ContractDraft tried(String yaml, List<SourceFile> files) throws IOException {
        DatasetContract contract = DraftYaml.read(yaml);
        List<ContractTrial> trials = new ArrayList<>();
        Map<String, Message> waiting = new LinkedHashMap<>();
        Map<SourceFile, Inspection> inspections = new HashMap<>();
        for (Tried each : FileThreads.each(files, file -> tried(contract, file))) {
            trials.add(each.trial());
            inspections.put(each.file(), each.inspection());
            each.asked().forEach(question -> waiting.putIfAbsent(question.id(), question.text()));
        }
        return new ContractDraft(
                yaml, contract, trials, List.copyOf(waiting.values()), List.of(), inspections, any -> List.of());
    }

    private record Tried(SourceFile file, Inspection inspection, ContractTrial trial, List<Question> asked) {}

    private static Tried tried(DatasetContract contract, SourceFile file) throws IOException {
        List<Question> asked = new ArrayList<>();
        Decisions.Asker assume = question -> {
            asked.add(question);
            return Decisions.Asker.ASSUME.ask(question);
        };
        return assuming(
                contract,
                file,
                Map.of(),
                assume,
                found -> new Tried(file, found, ContractTrial.of(contract, file, found, 0), asked));
    }

    /** A file as it would land, with the likeliest answer to each question. Its layout is not searched again after a trial. */
    LandedFile landed(SourceFile file) throws IOException {
        Inspection tried = inspections.get(file);
        return tried != null
                ? file.landed(contract, tried)
                : assuming(contract, file, Map.of(), Decisions.Asker.ASSUME, found -> file.landed(contract, found));
    }

    /** What is done with an inspected file. It may raise further questions. */
    public interface Use<T> {
        T of(Inspection inspection) throws IOException;
    }

    /** Inspects a file and uses it, with an assumed answer to each question that has none. */
    public static <T> T assuming(
            DatasetContract contract, SourceFile file, Map<String, String> given, Decisions.Asker assume, Use<T> use)
            throws IOException {
        Map<String, String> answers = new HashMap<>(given);
        while (true) {
            try {
                Inspection found =
                        new InspectContent(contract, Long.MAX_VALUE, answers).inspect(file.original(), assume);
                return use.of(file.dated(contract, found, answers));
            } catch (UnreadableFileException e) {
                // Questions about the date, and those of a large file, come after the search for a layout.
                Question question = e.question().orElseThrow(() -> e);
                if (answers.put(question.id(), assume.ask(question)) != null) {
                    throw e;
                }
            }
        }
    }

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
