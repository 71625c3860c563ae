package io.landfall.cli.combine.generated;

import io.landfall.audit.Audit;
import io.landfall.audit.AuditedTable;
import io.landfall.audit.Field;
import io.landfall.audit.Finding;
import io.landfall.audit.Rows;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.FileAudit;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A file as a draft reads it with the recommended answers, held in memory so that its rows can be damaged. No answer counts as a person's.
 *
 * @param faults what the audit finds without any damage
 */
record AuditedReading(List<Table> tables, List<Finding> faults) {

    /** A stored or rejected row, with its values by field. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record StoredRow(long line, boolean isRejected, double[] numbers, String[] texts, boolean[] missing) {

        StoredRow copy() {
            return new StoredRow(line, isRejected, numbers.clone(), texts.clone(), missing.clone());
        }
    }

    /** The cells of a table, and the rows that were read from them. */
    record Table(AuditedTable.Columns columns, List<Row> cells, List<StoredRow> rows) {

        List<Field> fields() {
            return columns.fields();
        }

        Table with(List<StoredRow> others) {
            return new Table(
                    columns,
                    cells,
                    others.stream()
                            .sorted(Comparator.comparingLong(StoredRow::line))
                            .toList());
        }

        /** The findings, with some further sheets that gave no rows. */
        List<Finding> audit(List<List<Row>> unread) throws IOException {
            Audit audit = new Audit(fields().stream().map(Field::name).toList());
            audit.add(new AuditedTable(
                    0,
                    "",
                    columns,
                    grid(cells),
                    batches -> batches.accept(new HeldRows(rows)),
                    rows.size(),
                    AuditedTable.Decided.NOTHING));
            for (List<Row> sheet : unread) {
                audit.addUnread(0, "other", grid(sheet), Statement.Kind.UNPROVEN);
            }
            return audit.findings().faults();
        }
    }

    /** Empty for records that name their fields, which have no lines to lose. */
    static Optional<AuditedReading> of(Path path) throws IOException {
        LocalFile original = new LocalFile(path);
        ContractTrial.SourceFile file = new ContractTrial.SourceFile(
                path.getFileName().toString(),
                original,
                Files.getLastModifiedTime(path).toInstant(),
                Map.of(),
                "");
        DatasetContract contract = ContractDraft.of(
                        List.of(file), "audited", CsvDialect.FIND_CHARSET, question -> question.recommended())
                .contract();
        Inspection found = new InspectContent(contract, Long.MAX_VALUE).inspect(original, Decisions.Asker.ASSUME);
        if (found.layout().filter(FileAudit::hasLines).isEmpty()) {
            return Optional.empty();
        }
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            FileAudit audit = new FileAudit(
                    contract,
                    original,
                    container,
                    found,
                    new Decisions(Map.of(), Decisions.Asker.ASSUME).under(contract));
            List<Table> tables = new ArrayList<>();
            for (AuditedTable table : audit.tables()) {
                List<StoredRow> rows = new ArrayList<>();
                table.rows()
                        .read(batch -> IntStream.range(0, batch.size())
                                .forEach(row -> rows.add(
                                        held(batch, row, table.columns().fields()))));
                tables.add(new Table(table.columns(), table.cells().first(Integer.MAX_VALUE, Integer.MAX_VALUE), rows));
            }
            return Optional.of(new AuditedReading(tables, audit.run().faults()));
        }
    }

    private static StoredRow held(Rows batch, int row, List<Field> fields) {
        StoredRow held = empty(batch.line(row), batch.isRejected(row), fields.size());
        for (int field = 0; field < fields.size(); field++) {
            Field.Type type = fields.get(field).type();
            if (type != Field.Type.UNREAD) {
                held.missing[field] = batch.isMissing(row, field);
                held.texts[field] = batch.text(row, field);
                held.numbers[field] = type == Field.Type.TEXT ? Double.NaN : batch.numbers(field)[row];
            }
        }
        return held;
    }

    /** A row without values. */
    static StoredRow empty(long line, boolean isRejected, int fields) {
        StoredRow row = new StoredRow(line, isRejected, new double[fields], new String[fields], new boolean[fields]);
        Arrays.fill(row.numbers, Double.NaN);
        Arrays.fill(row.texts, "");
        Arrays.fill(row.missing, true);
        return row;
    }

    private static Grid grid(List<Row> cells) {
        return taker -> {
            for (Row row : cells) {
                if (!taker.take(row)) {
                    return;
                }
            }
        };
    }

    private static final class HeldRows implements Rows {

        private final List<StoredRow> rows;
        private final Map<Integer, double[]> numbers = new HashMap<>();

        HeldRows(List<StoredRow> rows) {
            this.rows = rows;
        }

        @Override
        public int size() {
            return rows.size();
        }

        @Override
        public long line(int row) {
            return rows.get(row).line;
        }

        @Override
        public boolean isRejected(int row) {
            return rows.get(row).isRejected;
        }

        @Override
        public double[] numbers(int field) {
            return numbers.computeIfAbsent(
                    field,
                    any -> rows.stream().mapToDouble(row -> row.numbers[field]).toArray());
        }

        @Override
        public boolean isMissing(int row, int field) {
            return rows.get(row).missing[field];
        }

        @Override
        public String text(int row, int field) {
            return rows.get(row).texts[field];
        }

        @Override
        public String record(int row) {
            return "";
        }
    }
}
