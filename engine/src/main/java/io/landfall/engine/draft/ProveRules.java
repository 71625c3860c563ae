package io.landfall.engine.draft;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.validation.ColumnVector;
import io.landfall.engine.validation.TypedBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the rules that samples suggest against the rest of their files. */
final class ProveRules {
    private static final Logger LOG = LoggerFactory.getLogger(ProveRules.class);

    /** A draft is made again after each answer, so larger files get no rules. */
    private static final long MAX_BYTES = 32L << 20;

    /** A rule, and whether a row breaks it. A row gives the number in the column with an index, or NaN. */
    record Candidate(String formula, Predicate<IntToDoubleFunction> isBroken) {}

    private ProveRules() {}

    /** The formulas that no valid row breaks; none if not all rows can be read. */
    static List<String> holding(List<Candidate> rules, ContractDraft draft, List<SeenFile> files) {
        DatasetContract contract = draft.contract();
        List<Candidate> left = new ArrayList<>(rules);
        List<SourceFile> rest = files.stream()
                .filter(file -> !file.isWhole())
                .map(file -> file.sample().file())
                .toList();
        try {
            long bytes = 0;
            for (SourceFile file : rest) {
                bytes += file.original().length();
            }
            for (SourceFile file : rest) {
                if (left.isEmpty() || bytes > MAX_BYTES) {
                    return List.of();
                }
                ContractTrial.validate(
                        contract, file, draft.landed(file), batch -> left.removeIf(rule -> breaks(batch, rule)));
            }
        } catch (IOException e) {
            LOG.info("the draft of {} gets no rules, since a file can't be read: {}", contract.dataset(), e.toString());
            return List.of();
        }
        return left.stream().map(Candidate::formula).toList();
    }

    private static boolean breaks(TypedBatch batch, Candidate rule) {
        return IntStream.range(0, batch.selected())
                .map(batch::selectedRow)
                .anyMatch(row -> rule.isBroken().test(column -> number(batch, column, row)));
    }

    private static double number(TypedBatch batch, int column, int row) {
        ColumnVector values = batch.column(column);
        if (values.isMissing(row)) {
            return Double.NaN;
        }
        if (values instanceof ColumnVector.Longs exact) {
            ColumnType type = batch.context().contract().columns().get(column).type();
            return exact.value(row) / Math.pow(10, type instanceof ColumnType.Decimal decimal ? decimal.scale() : 0);
        }
        return ((ColumnVector.Doubles) values).value(row);
    }
}
