package io.landfall.rows.inspection;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.bank.BankStatement;
import io.landfall.format.container.Container;
import io.landfall.format.lvm.LvmFormat;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.LineQuestions;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What a file of records states beside them: parameters, and the turnovers of a bank statement, which are checksums. */
final class StatedFacts {
    private static final int MAX_PARAMETERS = 100;
    private static final int MAX_LENGTH = 500;

    private StatedFacts() {}

    /** Checks the totals, and returns the parameters under the names that those of a title have. */
    static Map<String, String> settle(Container container, int entry, RecordSource source, Decisions decisions)
            throws IOException {
        Map<String, String> stated = Map.of();
        if (source.format() == FileFormat.LVM) {
            stated = LvmFormat.parameters(container, entry, source.syntax());
        } else if (source.format() == FileFormat.BANK_EXCHANGE) {
            BankStatement statement = BankStatement.of(container, entry);
            for (BankStatement.Turnover turnover : statement.turnovers()) {
                check(turnover, decisions);
            }
            if (statement.undirected() > 0) {
                decisions.note(Message.of("sections.undirected").with("count", statement.undirected()));
            }
            stated = statement.parameters();
        }
        Map<String, String> parameters = new TreeMap<>();
        stated.forEach((name, value) -> {
            if (!value.isEmpty() && parameters.size() < MAX_PARAMETERS) {
                parameters.put("title." + Decisions.shown(name), UntrustedText.line(value, MAX_LENGTH));
            }
        });
        return parameters;
    }

    private static void check(BankStatement.Turnover turnover, Decisions decisions) throws UnreadableFileException {
        String label = turnover.label();
        String stated = turnover.stated().toPlainString();
        Optional<BigDecimal> sum = turnover.ofDocuments();
        if (sum.isEmpty()) {
            decisions.note(Message.of("sections.unchecked").with("label", label));
        } else if (sum.get().compareTo(turnover.stated()) == 0) {
            decisions.note(Message.of("sections.agrees").with("label", label).with("stated", stated));
        } else {
            decisions.decide(LineQuestions.turnover(turnover.line(), label, stated, sum.get()));
        }
    }
}
