package io.landfall.rows.validation;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluation;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.ColumnVector.Doubles;
import io.landfall.rows.batch.ColumnVector.Longs;
import io.landfall.rows.batch.TypedBatch;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Proves that rows break none of the rules that a draft proposes, so that their file needs no SQL. It never warns: SQL judges each
 * file that does not pass.
 */
public final class RuleScreen {
    private static final Pattern WITHIN = Pattern.compile("ABS\\(\\[#] - \\[#] [*-] \\[#]\\) <= (0\\.\\d{1,6})");

    private final List<Optional<Proof>> proofs;

    private interface Proof {
        boolean holds(TypedBatch batch, int row);
    }

    public RuleScreen(DatasetContract contract, List<String> rules) {
        this.proofs = rules.stream().map(rule -> proof(rule, contract)).toList();
    }

    /** Whether SQL must go over every file of a contract, and write its parts. */
    public static boolean needsSql(DatasetContract contract) {
        Evaluation all = contract.evaluation();
        Evaluation rules =
                new Evaluation(List.of(), List.of(), List.of(), all.rules(), List.of(), all.names(), Optional.empty());
        ContractSql onlyRules =
                new ContractSql("", List.of(), Map.of(), List.of(), List.of(), List.of(), Optional.of(rules));
        return contract.sql().isPresent()
                && (!contract.sql().get().equals(onlyRules)
                        || Recording.of(contract).isPresent()
                        || all.rules().stream().anyMatch(Rule::rejects)
                        || new RuleScreen(contract, all.texts()).proofs.contains(Optional.empty()));
    }

    /** Whether every rule certainly holds in the selected rows. */
    public boolean passes(TypedBatch batch) {
        return proofs.stream()
                .allMatch(proof -> Arrays.stream(batch.selection(), 0, batch.selected())
                        .allMatch(row -> proof.isPresent() && proof.get().holds(batch, row)));
    }

    private static Optional<Proof> proof(String formula, DatasetContract contract) {
        List<Numbers> read = FormulaText.names(formula).stream()
                .flatMap(name -> contract.formulaNames().only(name).stream())
                .flatMap(name -> Numbers.of(contract, contract.indexOf(name)).stream())
                .toList();
        String shape = FormulaText.renamed(formula, name -> "#");
        long names = shape.chars().filter(sign -> sign == '#').count();
        if (read.isEmpty() || read.size() != names) {
            return Optional.empty();
        }
        Numbers first = read.get(0);
        Matcher within = WITHIN.matcher(shape);
        if (within.matches()) {
            return Optional.of(equation(read, shape.contains("*"), new BigDecimal(within.group(1))));
        }
        BigDecimal halfDigit = first.scale() > 0 ? BigDecimal.valueOf(5, first.scale() + 1) : BigDecimal.ZERO;
        return switch (shape) {
            case "NOT(ISBLANK([#]))" -> Optional.of((batch, row) -> !Double.isNaN(first.value(batch, row)));
            case "[#] >= 0" -> Optional.of((batch, row) -> !(first.value(batch, row) < 0));
            case "[#] = [#] * [#]", "[#] = [#] + [#]" -> Optional.of(equation(read, shape.contains("*"), halfDigit));
            default -> Optional.empty();
        };
    }

    /** A row with an empty cell breaks no equation. */
    private static Proof equation(List<Numbers> read, boolean isProduct, BigDecimal margin) {
        return (batch, row) -> {
            for (Numbers column : read) {
                if (!Double.isFinite(column.value(batch, row))) {
                    return Double.isNaN(column.value(batch, row));
                }
            }
            BigDecimal left = read.get(1).exact(batch, row);
            BigDecimal right = read.get(2).exact(batch, row);
            BigDecimal found = isProduct ? left.multiply(right) : left.add(right);
            return read.get(0).exact(batch, row).subtract(found).abs().compareTo(margin) <= 0;
        };
    }

    private record Numbers(int index, int scale) {
        static Optional<Numbers> of(DatasetContract contract, int index) {
            ColumnType type = contract.columns().get(index).type();
            int scale = type instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
            return type.isNumber() ? Optional.of(new Numbers(index, scale)) : Optional.empty();
        }

        /** NaN for an empty cell. A decimal is not scaled. */
        double value(TypedBatch batch, int row) {
            ColumnVector column = batch.column(index);
            if (column.isMissing(row)) {
                return Double.NaN;
            }
            return column instanceof Doubles doubles ? doubles.value(row) : (double) ((Longs) column).value(row);
        }

        BigDecimal exact(TypedBatch batch, int row) {
            return batch.column(index) instanceof Longs longs
                    ? BigDecimal.valueOf(longs.value(row), scale)
                    : BigDecimal.valueOf(value(batch, row));
        }
    }
}
