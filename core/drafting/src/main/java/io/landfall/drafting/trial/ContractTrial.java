package io.landfall.drafting.trial;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.history.comparison.StoredForms;
import io.landfall.reading.check.FileChecks;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.check.FormChecks;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.date.Arrival;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.inspection.SenderInRows;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.storage.ReadSample;
import io.landfall.rows.storage.ReadValues;
import io.landfall.rows.storage.schema.SampleRows;
import io.landfall.rows.stored.PartReader;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.validation.Validation;
import io.landfall.totals.verdict.ResultTable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The result of a contract for one file, from the same code that processes landed files.
 *
 * @param rows number of rows
 * @param rejected how many of them are rejected
 * @param violations the broken rules, the most frequent first
 * @param stored the first rows that would be stored
 * @param skipped rows that a step or the SQL leaves out
 * @param notes what the file's sender should read, with the verdict of a run
 * @param checks of the stored rows; the notes have the failed ones too
 * @param statement empty if the file is not audited
 * @param results the rows of the result tables that the file would get
 * @param forms empty unless the contract checks forms; {@link #among} adds their checks
 */
public record ContractTrial(
        long rows,
        long rejected,
        List<Violation> violations,
        SampleRows stored,
        long skipped,
        Optional<TableLayout> layout,
        List<Message> notes,
        CheckList checks,
        Optional<Statement> statement,
        Map<String, String> parameters,
        Map<ResultTable, List<Map<String, Optional<Object>>>> results,
        Optional<TriedForms> forms) {
    public ContractTrial {
        violations = List.copyOf(violations);
    }

    /**
     * A rule that rows break.
     *
     * @param rows how many rows break it before any other rule
     * @param examples the first of them
     */
    public record Violation(long rows, List<RejectedRow> examples) {
        private static final int MOST_EXAMPLES = 20;

        private Violation with(Violation next) {
            if (examples.size() < MOST_EXAMPLES) {
                examples.addAll(next.examples);
            }
            return new Violation(rows + next.rows, examples);
        }

        public RejectedRow first() {
            return examples.get(0);
        }
    }

    /**
     * Tries a contract on a file. Stores and publishes nothing.
     *
     * @param kept how many rows to keep with their exact values
     * @throws io.landfall.format.source.UnreadableFileException if the file waits, or is refused as a whole
     */
    public static ContractTrial of(DatasetContract contract, SourceFile file, Inspection inspection, long kept)
            throws IOException {
        LandedFile landed = file.landed(contract, inspection);
        long[] counts = new long[3];
        Findings[] findings = {Findings.NONE};
        Map<String, Violation> violations = new LinkedHashMap<>();

        Consumer<RejectedRow> rejects = row -> {
            counts[1]++;
            violations.merge(row.key(), new Violation(1, new ArrayList<>(List.of(row))), Violation::with);
        };
        Consumer<TypedBatch> typed = batch -> {
            findings[0] = findings[0].plus(batch.findings());
            counts[0] += batch.rowsRead();
            batch.rejected().forEach(rejects);
        };
        List<Message> notes = new ArrayList<>(landed.codedNotes());
        Map<ResultTable, List<Map<String, Optional<Object>>>> results = new EnumMap<>(ResultTable.class);
        Optional<StoredForms> forms = formsOf(contract);
        SampleRows stored;
        if (contract.sql().isPresent()) {
            try (SqlTrial sql = new SqlTrial()) {
                stored = sql.run(contract, file, landed, Corrections.NONE, typed, rejects, (files, parts, result) -> {
                    notes.addAll(result.warnings());
                    results.putAll(results(files, result, contract.sql().orElseThrow()));
                    counts[2] = parts.stream().mapToLong(Part::rows).sum();
                    if (forms.isPresent()) {
                        read(files, parts, forms.get());
                    }
                    return new ReadSample(files).read(parts, result.file(), contract, kept);
                });
            }
        } else {
            SampleRows sample = new SampleRows(contract).keeping(kept);
            validate(contract, file, landed, batch -> {
                typed.accept(new Preprocessing().apply(batch));
                sample.add(batch);
                forms.ifPresent(filled -> filled.add(batch));
                counts[2] += batch.selected();
            });
            stored = sample;
        }
        List<Violation> sorted = violations.values().stream()
                .sorted(Comparator.comparingLong(Violation::rows).reversed())
                .toList();
        notes.addAll(Corrections.NONE.notes(contract, findings[0].replaced()));
        Optional<TableLayout> layout = landed.layout();
        if (layout.isPresent()) {
            layout = Optional.of(findings[0].judge(layout.get(), landed.header(), contract, notes::add));
        }
        UnstoredRows unstored = findings[0].unstored().orElse(UnstoredRows.NONE);
        FileChecks audit = FileChecks.of(
                contract,
                layout,
                findings[0].audited(),
                unstored,
                new RowCounts(counts[0], counts[2], counts[1], counts[0] - counts[1] - counts[2]));
        notes.addAll(0, new CheckList(audit.checks()).reasons());
        noteDoubtfulValues(contract, findings[0], layout, notes);
        if (inspection.growth().stream().anyMatch(need -> need.kind() != Growth.Kind.SENDER)) {
            notes.add(Message.of("try.will-grow"));
        }
        return new ContractTrial(
                counts[0],
                counts[1],
                sorted,
                stored,
                counts[0] - counts[1] - counts[2],
                layout,
                notes,
                new CheckList(audit.checks()),
                audit.statement(),
                landed.parameters(),
                results,
                forms.map(filled -> TriedForms.of(
                        contract, landed, filled.result(counts[1], FormCells.factorsOf(landed.layout())))));
    }

    private static void noteDoubtfulValues(
            DatasetContract contract, Findings findings, Optional<TableLayout> layout, List<Message> notes)
            throws IOException {
        try {
            notes.addAll(findings.lostDigits(contract));
            findings.judgeZeros(contract, layout.map(TableLayout::answers).orElse(Map.of()), notes::add);
        } catch (UnreadableFileException e) {
            notes.add(Message.of("try.will-ask").with("question", e.coded()));
        }
    }

    private static Optional<StoredForms> formsOf(DatasetContract contract) {
        return FormChecks.applyUnder(contract)
                ? Optional.of(new StoredForms(new RowShape(new RelationRules(contract)), FormFormulas.of(contract)))
                : Optional.empty();
    }

    private static void read(Hdfs files, List<Part> parts, StoredForms forms) throws IOException {
        for (Part part : parts) {
            try (PartReader reader = new PartReader(files, part.path())) {
                reader.each(RowSet.ALL, forms::add);
            }
        }
    }

    /** With the checks of its forms, which may need those of other files. */
    public ContractTrial among(List<TriedForms> files) {
        List<Check> own = forms.map(filled -> filled.checks(files)).orElse(List.of());
        return new ContractTrial(
                rows,
                rejected,
                violations,
                stored,
                skipped,
                layout,
                Stream.concat(new CheckList(own).reasons().stream(), notes.stream())
                        .toList(),
                new CheckList(
                        Stream.concat(checks.checks().stream(), own.stream()).toList()),
                statement,
                parameters,
                results,
                forms);
    }

    private static Map<ResultTable, List<Map<String, Optional<Object>>>> results(
            Hdfs files, FileResult result, ContractSql sql) throws IOException {
        Map<ResultTable, List<Map<String, Optional<Object>>>> results = new EnumMap<>(ResultTable.class);
        for (ResultTable table : ResultTable.values()) {
            Optional<Part> part = result.ranges().stream()
                    .flatMap(range -> range.parts().stream())
                    .filter(table::isIn)
                    .findFirst();
            if (part.isPresent() && !table.isReplacedIn(sql)) {
                results.put(table, ReadValues.table(files, part.get()));
            }
        }
        return results;
    }

    /** Passes all validated batches to a consumer. A batch is valid until the consumer returns. */
    public static void validate(
            DatasetContract contract, SourceFile file, LandedFile landed, Consumer<TypedBatch> consumer)
            throws IOException {
        Validation validation = new Validation();
        LocalRows.read(
                landed,
                contract,
                file.original(),
                Corrections.NONE,
                batch -> consumer.accept(validation.validate(batch)));
    }

    /**
     * A file outside of the inbox.
     *
     * @param name its file name
     * @param arrivedAt decides the century of two-digit years
     * @param parameters values of its companions, which may be limits
     * @param hdfs where the rows of other datasets lie, for SQL that reads them
     */
    public record SourceFile(
            String name, Original original, Instant arrivedAt, Map<String, String> parameters, String hdfs) {
        /** Its inspection with its date, as {@link FileDates#pinned} gives it for a file without neighbours. */
        public Inspection dated(DatasetContract contract, Inspection inspection, Map<String, String> answers)
                throws UnreadableFileException {
            return FileDates.pinned(contract, Arrival.alone(name, arrivedAt), inspection, answers);
        }

        /** The file as landing would describe it. */
        public LandedFile landed(DatasetContract contract, Inspection inspection) throws IOException {
            Optional<String> sender = contract.senders().ofPath(name);
            return LocalInspection.landed(
                            contract, name, original, arrivedAt, parameters, dated(contract, inspection, Map.of()))
                    .withSender(sender.isPresent() ? sender : SenderInRows.find(contract, original, inspection));
        }
    }
}
