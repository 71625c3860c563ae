package io.landfall.drafting.draft;

import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.series.SeenFile;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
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
        List<FileSample> rest = files.stream()
                .filter(file -> !file.isWhole())
                .map(SeenFile::sample)
                .toList();
        long bytes = rest.stream()
                .filter(file -> file.allRows().isEmpty())
                .mapToLong(file -> file.file().original().length())
                .sum();
        if (bytes > MAX_BYTES) {
            return List.of();
        }
        List<String> left = new CopyOnWriteArrayList<>(rules);
        try {
            FileThreads.each(rest.stream().map(FileSample::file).toList(), file -> {
                if (!left.isEmpty()) {
                    ContractTrial.validate(
                            draft.contract(), file, draft.landed(file), batch -> left.removeAll(broken(left, batch)));
                }
                return file;
            });
        } catch (IOException e) {
            LOG.info(
                    "the draft of {} gets no rules, since a file can't be read: {}",
                    draft.contract().dataset(),
                    e.toString());
            return List.of();
        }
        return List.copyOf(left);
    }

    private static List<String> broken(List<String> rules, TypedBatch batch) {
        return rules.stream()
                .filter(rule -> !new RuleScreen(batch.context().contract(), List.of(rule)).passes(batch))
                .toList();
    }
}
