package io.landfall.drafting.draft;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.drafting.series.SeenFile;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the rules that samples suggest against the rest of their files. */
final class ProveRules {
    private static final Logger LOG = LoggerFactory.getLogger(ProveRules.class);

    /** A draft is made again after each answer, so larger files get no rules. */
    private static final long MAX_BYTES = 32L << 20;

    private ProveRules() {}

    /** The formulas that no valid row breaks; none if not all rows can be read. */
    static List<String> holding(List<String> rules, ContractDraft draft, List<SeenFile> files) {
        DatasetContract contract = draft.contract();
        List<String> left = new ArrayList<>(rules);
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
        return List.copyOf(left);
    }

    private static boolean breaks(TypedBatch batch, String rule) {
        return !new RuleScreen(batch.context().contract(), List.of(rule)).passes(batch);
    }
}
