package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import java.util.List;

/** Describes steps, rules and limits for people. */
public final class FormulaWords {
    private FormulaWords() {}

    /** A formula in the reader's notation, behind a text that stays. */
    public static Message written(String before, String formula) {
        return Message.of("formula.written").with("before", before).with("formula", formula);
    }

    /** The formula of a rule. The one by which a proposal demands a value is put in words. */
    public static Message ofRule(String formula) {
        List<String> names = FormulaText.names(formula);
        return names.size() == 1 && formula.equals("NOT(ISBLANK(" + FormulaText.bracketed(names.get(0)) + "))")
                ? Message.of("formula.filled").with("column", names.get(0))
                : written("", formula);
    }

    /** Each phase with its condition. */
    public static Message of(Phases phases) {
        Message list = Message.all(phases.list().stream()
                .map(phase -> phase.when()
                        .map(when -> written(phase.name() + ": ", when))
                        .orElse(Message.text(phase.name())))
                .toList());
        return phases.seconds().signum() == 0
                ? list
                : Message.of("formula.phases-for")
                        .with("phases", list)
                        .with("seconds", phases.seconds().toPlainString());
    }

    /** What counts as a spike. */
    public static Message of(Spikes spikes) {
        return Message.of("formula.spikes")
                .with("jump", spikes.jump().toPlainString())
                .with("rows", spikes.rows());
    }

    /** A rule, and what happens to a row that breaks it. */
    public static Message of(Rule rule) {
        return rule.rejects()
                ? Message.of("formula.rule-rejects").with("formula", rule.formula())
                : Message.of("formula.rule-warns").with("formula", rule.formula());
    }

    /** A limit on the column with this title. */
    public static Message of(Limit limit, String title) {
        Message parts = LimitWords.of(limit).whole();
        return Message.of("formula.limit").with("column", title).with("parts", parts);
    }
}
