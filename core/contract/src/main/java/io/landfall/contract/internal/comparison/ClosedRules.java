package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** While a period is closed, a contract changes unasked only in ways that are {@linkplain HarmlessSettings known to be harmless}. */
public final class ClosedRules {
    private ClosedRules() {}

    /** A contract alters closed periods. Its document is stored, but it is not in force. */
    public static final class AlteredException extends Exception {
        private static final long serialVersionUID = 1L;

        private final String sha256;
        private final Message differences;

        private AlteredException(String sha256, Message differences) {
            super(differences.english());
            this.sha256 = sha256;
            this.differences = differences;
        }

        public String sha256() {
            return sha256;
        }

        public Message differences() {
            return differences;
        }
    }

    /** Returns if a contract may take the place of another. It reads the history only if a difference may matter. */
    public static void require(LedgerFiles files, DatasetContract old, DatasetContract now)
            throws IOException, AlteredException {
        List<Message> differences = differences(old, now);
        if (!differences.isEmpty()
                && !History.read(files, now.dataset()).state().closed().isEmpty()) {
            throw new AlteredException(now.sha256(), Message.all(differences));
        }
    }

    static List<Message> differences(DatasetContract old, DatasetContract now) {
        List<Message> differences = new ArrayList<>();
        TotalRules before = TotalRules.of(old);
        TotalRules after = TotalRules.of(now);
        if (!dating(before).equals(dating(after))) {
            differences.add(Message.of("closing.rules.dating"));
        }
        if (!after.measures().containsAll(before.measures())
                || (before.total().isPresent() && !before.total().equals(after.total()))) {
            differences.add(Message.of("closing.rules.summing"));
        }
        if (replacesForms(old) != replacesForms(now) || movesFilesOfSenders(old, now)) {
            differences.add(Message.of("closing.rules.counting"));
        }
        List<String> others = new ArrayList<>(HarmlessSettings.otherDifferences(old, now));
        if (before.form().isPresent()
                && after.form().isPresent()
                && AddedLines.areTheOnlyChange(before.form().get(), after.form().get())) {
            others.removeIf(path -> path.startsWith(".overview.summaries.form."));
        }
        for (Column column : old.columns()) {
            if (!keepsValues(column, now)) {
                differences.add(Message.of("closing.rules.column").with("column", column.title()));
            } else if (OlderContracts.differs(old, now, column.name())) {
                differences.add(Message.of("closing.rules.meaning").with("column", column.title()));
            } else {
                others.addAll(
                        HarmlessSettings.otherDifferences(column, now.columns().get(now.indexOf(column.name()))));
            }
        }
        others.forEach(path -> differences.add(inWords(path)));
        return differences.stream().distinct().toList();
    }

    private static Message inWords(String path) {
        if (path.startsWith(".overview")) {
            return Message.of("closing.rules.summing");
        }
        if (path.startsWith(".report")) {
            return Message.of("closing.rules.report");
        }
        return path.matches("\\.arrival\\.(keep\\.rows|publish\\.(database|last|every))")
                ? Message.of("closing.rules.keeping")
                : Message.of("closing.rules.counting");
    }

    private static List<Object> dating(TotalRules rules) {
        return List.of(rules.time(), rules.zone().normalized());
    }

    /** With senders, a later form replaces the earlier ones of its period. */
    private static boolean replacesForms(DatasetContract contract) {
        return contract.overview().summaries().form().isPresent()
                && !contract.senders().all().isEmpty();
    }

    /** Whether files of a sender become those of another, so that other files displace each other. */
    private static boolean movesFilesOfSenders(DatasetContract old, DatasetContract now) {
        return old.senders().all().stream()
                .anyMatch(sender -> !now.senders().idOf(sender.name()).equals(sender.id()));
    }

    /** A wider type keeps them. */
    private static boolean keepsValues(Column column, DatasetContract now) {
        int place = now.indexOf(column.name());
        if (place < 0) {
            return false;
        }
        ColumnType from = column.type();
        ColumnType to = now.columns().get(place).type();
        if (to instanceof ColumnType.Decimal wide) {
            return from instanceof ColumnType.Int64
                    || (from instanceof ColumnType.Decimal narrow && wide.scale() >= narrow.scale());
        }
        return from.getClass().equals(to.getClass())
                || to instanceof ColumnType.Text
                || (to instanceof ColumnType.Float64
                        && !OverviewColumns.numbers(List.of(column)).isEmpty())
                || (from instanceof ColumnType.Date && to instanceof ColumnType.Timestamp);
    }
}
