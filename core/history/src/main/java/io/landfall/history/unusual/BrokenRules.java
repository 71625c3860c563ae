package io.landfall.history.unusual;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Rule;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import java.util.List;

/** Makes a table amber whose rows break a rule that only warns, until someone confirms it. A run has its verdict instead. */
public final class BrokenRules {
    private BrokenRules() {}

    /** The warnings of a file's SQL step as its notes. Those of the contract's rules become {@linkplain Unusual reasons}. */
    public static List<Message> notes(DatasetContract contract, List<Message> warnings, boolean isConfirmed) {
        if (warnings.isEmpty() || isConfirmed || Recording.of(contract).isPresent()) {
            return warnings;
        }
        List<String> rules =
                contract.evaluation().rules().stream().map(Rule::title).toList();
        return warnings.stream()
                .map(warning -> rules.contains(String.valueOf(warning.values().get("rule")))
                        ? Message.of("unusual.rule").with("warning", warning)
                        : warning)
                .toList();
    }
}
