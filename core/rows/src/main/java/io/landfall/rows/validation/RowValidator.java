package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.hdfs.LastUsed;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.RowViolations.Violation;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Validates batches against one contract, column by column. A rejected row reports one rule for each faulty column, and
 * counts by the first; rows that can't be split into fields report only that.
 */
public final class RowValidator {
    /** The rule for the number of fields in a row. */
    private static final String COLUMNS = "columns";

    /** Keeps dropped rows from all checks, so that they take no key. */
    private static final String DROPPED = "dropped";

    /** Initial capacity in rows, to avoid resizing. */
    private static final int LEAST_ROWS = 256;

    private static final int MOST_FAULTS = 100;
    private static final int MAX_VALUE_CHARS = 1_000;
    private static final int MAX_RAW_CHARS = 100_000;

    private final List<WrittenColumn> columns;
    private final List<ColumnValidator> checks;
    private final RejectionMessages reasons;
    private final CellCheck cells;
    private final TextDecoder texts;
    private final FieldUnquoter fields;
    private final UniqueKeys keys;
    private final List<SignedAmount> signs;
    private final RowViolations broken = new RowViolations();
    private final Map<WrongValue, Message> knownReasons = new LastUsed<>(Fault.MAX_REMEMBERED);
    private Scratch scratch;

    private record WrongValue(int column, String rule, String value) {}

    /** Buffers that are reused for each batch. */
    private static final class Scratch {
        private final List<ColumnVector> columns;
        private int[] selection = new int[LEAST_ROWS];

        Scratch(List<ColumnValidator> checks) {
            columns = checks.stream().map(ColumnValidator::vector).toList();
        }
    }

    /**
     * Compiles the rules of columns.
     *
     * @param dialect CSV dialect with the file's actual charset
     */
    public RowValidator(List<Column> columns, CsvDialect dialect) {
        this(columns, dialect, List.of(), true);
    }

    /**
     * Compiles the rules of columns.
     *
     * @param keys names of columns whose values no two rows of a file share
     * @param fast whether to use the fast parsers for common notations; the results are the same
     */
    RowValidator(List<Column> columns, CsvDialect dialect, List<List<String>> keys, boolean fast) {
        this(
                dialect,
                columns.stream()
                        .map(column -> new WrittenColumn(column, dialect, Optional.empty(), false))
                        .toList(),
                new UniqueKeys(columns, keys, new SeenKeys(keys)),
                List.of(),
                fast);
    }

    /** Compiles the rules of columns as one table writes them. */
    RowValidator(
            CsvDialect dialect, List<WrittenColumn> columns, UniqueKeys keys, List<SignedAmount> signs, boolean fast) {
        this.columns = columns;
        this.signs = signs;
        this.fields = new FieldUnquoter(dialect);
        this.checks = columns.stream()
                .map(column -> fast ? ColumnValidator.of(column, fields) : ColumnValidator.slow(column, fields))
                .toList();
        this.reasons = new RejectionMessages(dialect);
        Charset charset = Charset.forName(dialect.charset());
        this.texts = new TextDecoder(charset);
        this.cells = new CellCheck(columns, checks, charset);
        this.keys = keys;
        this.scratch = new Scratch(checks);
    }

    /**
     * Parses and checks every row of a batch. The result is valid until the next call, unless it is
     * {@linkplain TypedBatch#keep kept}.
     */
    public TypedBatch validate(SliceBatch batch) {
        if (scratch.selection.length < batch.rows()) {
            scratch.selection = new int[batch.rows()];
        }
        broken.begin(batch.rows());
        checkShape(batch, batch.context().fields(), broken);
        if (!batch.corrections().drops().isEmpty()) {
            batch.corrections().dropped(batch.firstRow(), batch.rows()).stream()
                    .forEach(row -> broken.addWhole(row, DROPPED));
        }
        boolean[] present = batch.context().present();
        for (int c = 0; c < checks.size(); c++) {
            ColumnVector vector = scratch.columns.get(c);
            vector.begin(batch.rows(), batch.data());
            if (present[c]) {
                checkFaults(batch, c);
                checks.get(c).check(batch, c, vector, broken);
            } else {
                vector.markAllMissing();
            }
        }
        signs.forEach(amount -> amount.check(scratch.columns, batch.rows(), broken));
        Optional<SeenKeys> ofSplit = keys.check(batch, scratch.columns, broken);
        TypedBatch typed = typed(batch);
        ofSplit.ifPresent(typed::handOn);
        return typed;
    }

    /** The same rules for single cells. */
    public CellCheck cells() {
        return cells;
    }

    private void checkFaults(SliceBatch batch, int column) {
        for (int row : batch.faultyRows()) {
            if (!broken.contains(row) && batch.fault(row, column).isPresent()) {
                broken.add(row, column, "type");
            }
        }
    }

    private static void checkShape(SliceBatch batch, int fields, RowViolations broken) {
        boolean anyMalformed = batch.hasMalformed();
        for (int row = 0; row < batch.rows(); row++) {
            if (batch.fieldCount(row) != fields) {
                broken.addWhole(row, COLUMNS);
            } else if (anyMalformed && batch.isMalformed(row)) {
                broken.addWhole(row, batch.malformedRule(row));
            }
        }
    }

    private TypedBatch typed(SliceBatch batch) {
        Scratch used = scratch;
        int[] selection = used.selection;
        int good = 0;
        List<RejectedRow> rejected = new ArrayList<>(broken.count());
        for (int row = 0; row < batch.rows(); row++) {
            Violation rule = broken.of(row);
            if (rule == null) {
                selection[good++] = row;
            } else if (!rule.rule().equals(DROPPED)) {
                rejected.add(rejected(batch, row, rule));
            }
        }
        Runnable keep = () -> {
            batch.keep();
            if (scratch == used) {
                scratch = new Scratch(checks);
            }
        };
        return new TypedBatch(
                batch.context(),
                batch.isLast(),
                batch.firstRow(),
                batch.rows(),
                used.columns,
                selection,
                good,
                rejected,
                keep);
    }

    private RejectedRow rejected(SliceBatch batch, int row, Violation broken) {
        String raw = shortened(texts.record(batch, row), MAX_RAW_CHARS);
        long number = batch.firstRow() + row;
        if (broken.isWholeRow()) {
            Message reason = switch (broken.rule()) {
                case COLUMNS ->
                    reasons.columns(batch.fieldCount(row), batch.context().fields());
                case SliceBatch.QUOTING -> reasons.quoting();
                default -> batch.malformedReason(row);
            };
            String value = broken.rule().equals(COLUMNS) ? String.valueOf(batch.fieldCount(row)) : "";
            return new RejectedRow(
                    number,
                    batch.line(row),
                    List.of(new Fault("", broken.rule(), value, reason)),
                    raw,
                    batch.context().sheet());
        }
        List<Fault> faults = new ArrayList<>();
        faults.add(fault(batch, row, broken.column(), broken.rule()));
        boolean[] present = batch.context().present();
        for (int c = broken.column() + 1; c < checks.size() && faults.size() < MOST_FAULTS; c++) {
            String rule = batch.fault(row, c).isPresent()
                    ? "type"
                    : present[c] ? checks.get(c).brokenRule(batch, c, row) : ColumnRules.HOLDS;
            if (!rule.equals(ColumnRules.HOLDS)) {
                faults.add(fault(batch, row, c, rule));
            }
        }
        return new RejectedRow(
                number, batch.line(row), faults, raw, batch.context().sheet());
    }

    private Fault fault(SliceBatch batch, int row, int index, String rule) {
        Column column = checks.get(index).column();
        byte[] bytes = batch.context().present()[index] ? fields.of(batch, index, row) : new byte[0];
        String value = shortened(
                new String(bytes, Charset.forName(columns.get(index).dialect().charset())), MAX_VALUE_CHARS);
        Message reason = rule.equals(UniqueKeys.RULE)
                ? keys.reason(row)
                : knownReasons.computeIfAbsent(new WrongValue(index, rule, value), any -> reason(index, rule, value));
        return new Fault(column.name(), rule, value, batch.fault(row, index).orElse(reason));
    }

    private Message reason(int index, String rule, String value) {
        return rule.equals(SignedAmount.RULE)
                ? signs.stream()
                        .filter(amount -> amount.uses(index))
                        .findFirst()
                        .orElseThrow()
                        .reason(index, value)
                : new RejectionMessages(columns.get(index).dialect())
                        .of(checks.get(index).column(), rule, value);
    }

    private static String shortened(String text, int limit) {
        return text.length() <= limit ? text : text.substring(0, limit) + "…";
    }
}
