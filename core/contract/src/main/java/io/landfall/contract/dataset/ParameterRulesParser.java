package io.landfall.contract.dataset;

import io.landfall.contract.internal.formula.ParameterRule;
import io.landfall.contract.internal.formula.ParameterRule.Need;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses {@code landfall.parameters}. */
final class ParameterRulesParser {

    private ParameterRulesParser() {}

    static List<ParameterRule> read(KeyEntry list) {
        List<ParameterRule> rules = new ArrayList<>();
        for (int i = 0; i < list.value().size(); i++) {
            KeyEntry item = list.member(Integer.toString(i));
            String name = item.member("name").value().asText().strip();
            item.member("name")
                    .require(rules.stream().noneMatch(rule -> rule.isAbout(name)), "stands in the list twice");
            ParameterRule rule = new ParameterRule(
                    name, item.member("need").choice(Need.DESIRABLE), number(item, "atLeast"), number(item, "atMost"));
            item.member("atLeast")
                    .require(
                            rule.atLeast().map(rule::admits).orElse(true),
                            "is more than atMost; no value could hold both");
            rules.add(rule);
        }
        return List.copyOf(rules);
    }

    private static Optional<BigDecimal> number(KeyEntry item, String name) {
        return item.document().number(item.member(name).place());
    }
}
