package io.landfall.rows.sql;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.RecordRange;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.sql.SqlAnswer.Stored;
import io.landfall.rows.storage.ComputedParts;
import io.landfall.rows.storage.ComputedParts.Taker;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.validation.RowTexts;
import io.landfall.totals.verdict.ResultTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Brings the rows that came of a file to HDFS, and finds out what became of each row of its ranges. */
final class ComputedRows {
    private static final int FIRST = 3;

    private final Hdfs hdfs;
    private final TypedFile file;
    private final Consumer<RejectedRow> seen;
    private final long[] firstRows;
    private final List<OfRange> ranges;
    private final List<RejectedLine> first;

    /** Takes each rejected row to a consumer, too. */
    ComputedRows(Hdfs hdfs, TypedFile file, Consumer<RejectedRow> seen) throws IOException {
        this.hdfs = hdfs;
        this.file = file;
        this.seen = seen;
        this.firstRows =
                file.landed().ranges().stream().mapToLong(RecordRange::firstRow).toArray();
        this.ranges =
                file.landed().ranges().stream().map(range -> new OfRange()).toList();
        this.first = new ArrayList<>(file.result().firstRejects());
    }

    /** Numbers of the rows of a range. */
    private static final class OfRange {
        private final Map<String, Long> rejectsByRule = new TreeMap<>();
        private final List<Part> stored = new ArrayList<>();
        private long rejected;
    }

    /** What became of the file. */
    FileResult result(Path folder, SqlAnswer answer, int number) throws IOException {
        if (file.isFinal()) {
            FileResult own = file.result();
            return new FileResult(file.ref(), own.ranges(), first, own.failure(), withLines(answer.warnings()))
                    .summarised(own.summary(), false);
        }
        Manifest manifest = file.manifest();
        ComputedParts written = new ComputedParts(hdfs, file.ref());
        List<Part> made = new ArrayList<>();
        Path rejects = folder.resolve(SqlProcess.REJECTED);
        if (Files.exists(rejects) && Files.size(rejects) > 0) {
            String path = Layout.quarantine(manifest.unit(), manifest.date(), number);
            made.add(written.quarantine(taker -> eachRejected(rejects, taker), path));
        }
        List<Part> parts = IntStream.range(0, answer.stored().size())
                .parallel()
                .mapToObj(index -> copy(written, folder, answer.stored().get(index), number))
                .toList();
        for (int index = 0; index < parts.size(); index++) {
            Part curated = parts.get(index);
            for (int range = 0; range < firstRows.length; range++) {
                long rows = answer.stored().get(index).rows().get(range);
                if (rows > 0) {
                    ranges.get(range).stored.add(new Part(curated.kind(), curated.path(), rows, curated.bytes()));
                }
            }
        }
        List<Part> tables = new ArrayList<>();
        Stream<String> results = Stream.of(ResultTable.values())
                .map(ResultTable::tableName)
                .filter(table -> Files.exists(folder.resolve(SqlProcess.table(table))));
        for (String table :
                Stream.concat(file.sql().tables().stream(), results).distinct().toList()) {
            tables.add(written.copy(
                    Part.Kind.TABLE,
                    folder.resolve(SqlProcess.table(table)),
                    Layout.table(manifest.unit(), manifest.date(), number, table)));
        }
        first.sort(Comparator.comparingLong(RejectedLine::line));
        return new FileResult(
                file.ref(),
                results(made, tables),
                first.subList(0, Math.min(FIRST, first.size())),
                file.result().failure(),
                withLines(answer.warnings()));
    }

    /** SQL names a row by {@code _row}; people get the number that they see in the file. */
    private List<Message> withLines(List<Message> warnings) throws IOException {
        NavigableSet<Long> rows = new TreeSet<>();
        warnings.forEach(warning -> row(warning).ifPresent(rows::add));
        Map<Long, RowPlace> places = LocalRows.places(file.landed(), file.contract(), file.original(), rows);
        return warnings.stream()
                .map(warning -> row(warning)
                        .map(places::get)
                        .map(place -> warning.with("row", place.inWords()))
                        .orElse(warning))
                .toList();
    }

    private static Optional<Long> row(Message warning) {
        return warning.values().get("row") instanceof Long row ? Optional.of(row) : Optional.empty();
    }

    private Part copy(ComputedParts written, Path folder, Stored stored, int number) {
        Manifest manifest = file.manifest();
        String path = Layout.curated(manifest.unit(), manifest.date(), number + stored.index());
        Path computed = folder.resolve(SqlProcess.result(stored.index()));
        try {
            return stored.columns().isEmpty()
                    ? written.copy(Part.Kind.CURATED, computed, path)
                    : written.beside(
                            folder.resolve(SqlProcess.typed(stored.index())), computed, stored.columns(), path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Each range names the new parts that hold some of its rows, with as many rows as it has there. Further tables are of the
     * whole file, and stand at its first range.
     */
    private List<RangeResult> results(List<Part> made, List<Part> tables) {
        List<RangeResult> results = new ArrayList<>();
        for (RangeResult before : file.result().ranges()) {
            OfRange now = ranges.get(before.range());
            List<Part> all = new ArrayList<>(before.parts().stream()
                    .filter(part -> part.kind() != Part.Kind.CURATED)
                    .toList());
            all.addAll(now.stored);
            for (Part part : made) {
                all.add(new Part(part.kind(), part.path(), now.rejected, part.bytes()));
            }
            all.addAll(before.range() == 0 ? tables : List.of());
            before.rejectsByRule().forEach((rule, count) -> now.rejectsByRule.merge(rule, count, Long::sum));
            results.add(before.computed(
                    now.stored.stream().mapToLong(Part::rows).sum(), now.rejected, now.rejectsByRule, all));
        }
        return results;
    }

    /** Reads the records of the rejected rows once more, since typed rows don't say how they were written. */
    private void eachRejected(Path rejects, Taker taker) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(rejects)) {
            NextRejects next = new NextRejects(lines, file.sql().evaluation().rules());

            LocalRows.read(
                    file.landed(),
                    file.contract(),
                    file.original(),
                    Corrections.read(hdfs, file.landed().corrections()),
                    range -> isIn(next, range),
                    batch -> take(batch, next, new RowTexts(batch.context().dialect()), taker));
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    /** Index of the range that has a row: the last one that begins there or before, as one without rows begins where the next one does. */
    private int range(long row) {
        int range = 0;
        while (range + 1 < firstRows.length && firstRows[range + 1] <= row) {
            range++;
        }
        return range;
    }

    private static boolean isIn(NextRejects next, RecordRange range) {
        return next.row() < range.firstRow() + range.rows();
    }

    private void take(SliceBatch batch, NextRejects next, RowTexts texts, Taker taker) {
        try {
            while (next.row() < batch.firstRow() + batch.rows()) {
                long number = next.row();
                List<Fault> faults = next.faults();
                OfRange range = ranges.get(range(number));
                int row = (int) (number - batch.firstRow());
                RejectedRow reject = new RejectedRow(
                        number,
                        batch.line(row),
                        faults,
                        texts.record(batch, row),
                        batch.context().sheet());
                range.rejected++;
                range.rejectsByRule.merge(reject.key(), 1L, Long::sum);
                if (first.size() < 2 * FIRST) {
                    first.add(new RejectedLine(reject.line(), reject.coded()));
                }
                seen.accept(reject);
                taker.take(reject);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
