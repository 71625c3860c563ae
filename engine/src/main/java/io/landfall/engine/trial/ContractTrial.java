package io.landfall.engine.trial;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.TableSample;
import io.landfall.engine.inspection.Corrections;
import io.landfall.engine.inspection.LandedFile;
import io.landfall.engine.inspection.LocalInspection;
import io.landfall.engine.parsing.LocalRows;
import io.landfall.engine.storage.ReadSample;
import io.landfall.engine.storage.SampleRows;
import io.landfall.engine.validation.RejectedRow;
import io.landfall.engine.validation.TypedBatch;
import io.landfall.engine.validation.Validation;
import io.landfall.format.source.Original;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The result of a contract for one file, from the same code that processes landed files.
 *
 * @param rows number of rows
 * @param rejected how many of them are rejected
 * @param violations the broken rules, the most frequent first
 * @param sample the first rows that are accepted
 */
public record ContractTrial(long rows, long rejected, List<Violation> violations, TableSample sample) {
    /** Copies the list. */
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
     * @throws io.landfall.format.source.UnreadableFileException if the file is refused as a whole
     */
    public static ContractTrial of(DatasetContract contract, SourceFile file) throws IOException {
        long[] counts = new long[2];
        Map<String, Violation> violations = new LinkedHashMap<>();
        SampleRows sample = new SampleRows(contract);
        Consumer<RejectedRow> rejects = row -> {
            counts[1]++;
            violations.merge(row.key(), new Violation(1, new ArrayList<>(List.of(row))), Violation::with);
        };
        Consumer<TypedBatch> typed = batch -> {
            sample.add(batch);
            counts[0] += batch.rowsRead();
            batch.rejected().forEach(rejects);
        };
        TableSample stored;
        if (contract.sql().isPresent()) {
            stored = SqlTrial.run(
                    contract,
                    file,
                    typed,
                    rejects,
                    (files, parts, ref) -> new ReadSample(files).read(parts, ref, contract));
        } else {
            validate(contract, file, typed);
            stored = sample.result();
        }
        List<Violation> sorted = violations.values().stream()
                .sorted(Comparator.comparingLong(Violation::rows).reversed())
                .toList();
        return new ContractTrial(counts[0], counts[1], sorted, stored);
    }

    /** Passes all validated batches to a consumer. A batch is valid until the consumer returns. */
    public static void validate(DatasetContract contract, SourceFile file, Consumer<TypedBatch> consumer)
            throws IOException {
        LandedFile landed =
                LocalInspection.inspect(contract, file.name(), file.original(), file.arrivedAt(), file.parameters());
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
            String name, Original original, Instant arrivedAt, Map<String, String> parameters, String hdfs) {}
}
