package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.history.ClosedPeriod;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
        if (differences(old, now).isEmpty()) {
            return;
        }
        DatasetState state = History.read(files, now.dataset()).state();
        List<Message> differences = differences(old, now, sender -> mayHaveClosedRows(state, old, sender));
        if (!differences.isEmpty() && !state.closed().isEmpty()) {
            throw new AlteredException(now.sha256(), Message.all(differences));
        }
    }

    private static boolean mayHaveClosedRows(DatasetState state, DatasetContract contract, String sender) {
        TotalRules rules = TotalRules.of(contract);
        return state.versions().stream()
                .filter(version -> version.sender().equals(sender))
                .anyMatch(version -> state.closed().stream()
                        .map(ClosedPeriod::period)
                        .anyMatch(period -> rules.touches(version, new Days(period.first(), period.last()))));
    }

    static List<Message> differences(DatasetContract old, DatasetContract now) {
        return differences(old, now, sender -> true);
    }

    private static List<Message> differences(
            DatasetContract old, DatasetContract now, Predicate<String> hasClosedRows) {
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
        if (replacesForms(old) != replacesForms(now) || movesFilesOfSenders(old, now, hasClosedRows)) {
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

    /** Whether files of a sender become those of another, so that other files displace each other. A merge in open periods does not count. */
    private static boolean movesFilesOfSenders(
            DatasetContract old, DatasetContract now, Predicate<String> hasClosedRows) {
        return old.senders().all().stream().anyMatch(sender -> {
            String id = now.senders().idOf(sender.name());
            boolean isMerged = old.senders().all().stream().map(Sender::id).anyMatch(id::equals);
            return !id.equals(sender.id()) && (!isMerged || hasClosedRows.test(sender.id()));
        });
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
