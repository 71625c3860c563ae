package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SignRule;
import io.landfall.contract.message.Message;
import io.landfall.reading.decision.Decisions;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A column whose sign stands in another one. Validation rejects the rows whose sign is unclear, and preprocessing applies the sign.
 * So bounds, keys and the totals of a file are about the amounts as they are written.
 */
public final class SignedAmount {
    /** The rule that a row breaks if its sign is unclear. */
    static final String RULE = "sign";

    private static final int MAX_SPELLINGS = 100;

    private final List<Column> columns;
    private final SignRule rule;
    private final int amount;
    private final int side;
    private final Map<String, Integer> known = new HashMap<>();

    private SignedAmount(DatasetContract contract, String column, SignRule rule) {
        this.columns = contract.columns();
        this.rule = rule;
        this.amount = contract.indexOf(column);
        this.side = contract.indexOf(rule.column());
    }

    /** Those of a contract, in the order of its columns. */
    public static List<SignedAmount> of(DatasetContract contract) {
        return contract.get(ContractKeys.SIGN).entrySet().stream()
                .map(each -> new SignedAmount(contract, each.getKey(), each.getValue()))
                .sorted(Comparator.comparingInt(signed -> signed.amount))
                .toList();
    }

    /** Negates the amounts of the valid rows that have a negative word. */
    public void apply(TypedBatch batch) {
        ColumnVector amounts = batch.column(amount);
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            if (signum(amounts, row) != 0 && sign(batch.column(side), row) < 0) {
                if (amounts instanceof ColumnVector.Doubles doubles) {
                    doubles.set(row, -doubles.value(row));
                } else if (amounts instanceof ColumnVector.Longs longs) {
                    longs.set(row, -longs.value(row));
                }
            }
        }
    }

    /** An empty amount and zero need no word. */
    void check(List<ColumnVector> vectors, int rows, RowViolations broken) {
        ColumnVector amounts = vectors.get(amount);
        for (int row = 0; row < rows; row++) {
            if (broken.contains(row) || signum(amounts, row) == 0) {
                continue;
            }
            if (sign(vectors.get(side), row) == 0) {
                broken.add(row, side, RULE);
            } else if (signum(amounts, row) < 0 && !(rule.reversals() && hasOpposite(amounts, row))) {
                broken.add(row, amount, RULE);
            }
        }
    }

    /** Whether the column with this index is the amount or has its words. */
    boolean uses(int column) {
        return column == amount || column == side;
    }

    /** Why a row was rejected for its value in one of these columns. */
    Message reason(int column, String value) {
        return column == side
                ? Message.of("row.no-sign")
                        .with("column", columns.get(side).source())
                        .with("value", Decisions.shown(value))
                        .with("amount", columns.get(amount).source())
                        .with(
                                "words",
                                Stream.concat(rule.negative().stream(), rule.positive().stream())
                                        .toList())
                : Message.of("row.two-signs")
                        .with("column", columns.get(amount).source())
                        .with("value", Decisions.shown(value))
                        .with("side", columns.get(side).source());
    }

    private int sign(ColumnVector vector, int row) {
        if (vector.isMissing(row)) {
            return 0;
        }
        ColumnVector.Texts words = (ColumnVector.Texts) vector;
        if (known.size() > MAX_SPELLINGS) {
            known.clear();
        }
        return known.computeIfAbsent(
                new String(words.bytes(), words.start(row), words.length(row), StandardCharsets.UTF_8), rule::signOf);
    }

    private static int signum(ColumnVector amounts, int row) {
        if (amounts.isMissing(row)) {
            return 0;
        }
        return amounts instanceof ColumnVector.Doubles doubles
                ? (int) Math.signum(doubles.value(row))
                : Long.signum(((ColumnVector.Longs) amounts).value(row));
    }

    private static boolean hasOpposite(ColumnVector amounts, int row) {
        return !(amounts instanceof ColumnVector.Longs longs && longs.value(row) == Long.MIN_VALUE);
    }
}
