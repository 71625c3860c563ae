package io.landfall.job.sealing.replacement;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.storage.ReadColumns;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Holds a file in a sender's folder whose rows would change those of others: they have another sender's mark, or a key
 * of a file that is not this sender's. An answer is about exactly the rows that were found, so a later correction can't add more.
 */
final class ForeignRows {
    private static final String STAGE = "sealing";
    private static final String STORE = "store";
    private static final int MAX_REASONS = 5;

    private final Hdfs hdfs;
    private final StoredKeys keys;

    /** A reason to hold the file, and a hash of the rows that it is about. */
    private record Finding(Message reason, long hash) {}

    ForeignRows(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.keys = new StoredKeys(hdfs);
    }

    /** The key by which a row of one sender can take the place of another's; empty if that is impossible. */
    static List<String> sharedKey(DatasetContract contract) {
        PublishRules rules = contract.arrival().publish();
        List<String> key = rules.sameKey()
                .map(PublishRules.SameKey::columns)
                .or(() -> rules.cassandra().map(PublishRules.KeyTable::key))
                .orElse(List.of());
        Senders senders = contract.senders();
        return senders.all().isEmpty() || key.stream().anyMatch(senders.columns()::contains) ? List.of() : key;
    }

    void check(LedgerEntry.Builder entry, DatasetContract contract, Standing standing) throws IOException {
        if (!entry.isSealed()
                || (!contract.senders().haveMarks() && sharedKey(contract).isEmpty())) {
            return;
        }
        LedgerEntry file = entry.build();
        if (!mayBeBySender(file, contract.senders())) {
            return;
        }
        Optional<LedgerEntry> before = file.file().generation() == 1
                ? Optional.empty()
                : standing.deciding(file.file().fileId())
                        .filter(known -> known.sha256().equals(file.sha256()));
        if (before.flatMap(LedgerEntry::replacedBy).isPresent()) {
            return;
        }
        // Rows that count already, at the same place in the order of files, change nothing.
        Optional<LedgerEntry> counting = before.filter(
                known -> known.status() == Status.SEALED && known.modified().equals(file.modified()));
        List<Finding> found = new ArrayList<>(byMarks(file, counting, contract.senders()));
        found.addAll(byKeys(file, counting, contract, standing));
        if (found.isEmpty()) {
            return;
        }
        Question question = question(file, found);
        String answer = file.answers().getOrDefault(question.id(), "");
        if (!answer.equals(STORE)) {
            ReplaceFiles.stop(
                    entry,
                    answer.isEmpty()
                            ? new UnreadableFileException(question).failure(STAGE)
                            : new Failure(STAGE, "refused", Message.of("foreign.refused")));
        }
    }

    /** Senders put files into their folder, and correct any file of theirs. */
    private static boolean mayBeBySender(LedgerEntry file, Senders senders) {
        return file.sender().isPresent()
                && (file.corrections().isPresent()
                        || file.sender()
                                .equals(senders.ofFolder(file.file().name()).map(Sender::name)));
    }

    private List<Finding> byMarks(LedgerEntry file, Optional<LedgerEntry> counting, Senders senders)
            throws IOException {
        if (!senders.haveMarks()) {
            return List.of();
        }
        Map<String, Long> rows = marked(file, senders);
        rows.remove(file.sender().orElseThrow());
        if (!rows.isEmpty() && counting.isPresent()) {
            marked(counting.get(), senders).forEach((sender, count) -> rows.merge(sender, -count, Long::sum));
        }
        return rows.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> new Finding(
                        Message.of("foreign.marks")
                                .with("rows", each.getValue())
                                .with("sender", each.getKey()),
                        StoredKeys.hash(each + " "
                                + counting.map(known -> known.file().key()).orElse(""))))
                .toList();
    }

    private Map<String, Long> marked(LedgerEntry file, Senders senders) throws IOException {
        List<String> columns = senders.all().stream()
                .flatMap(sender -> sender.mark().stream())
                .map(Sender.Mark::column)
                .distinct()
                .toList();
        Function<List<Optional<String>>, Optional<String>> ofRow = senders.byMarks(columns);
        Map<String, Long> rows = new TreeMap<>();
        ReadColumns.each(
                hdfs, file, columns, row -> ofRow.apply(row).ifPresent(name -> rows.merge(name, 1L, Long::sum)));
        return rows;
    }

    private List<Finding> byKeys(
            LedgerEntry file, Optional<LedgerEntry> counting, DatasetContract contract, Standing standing)
            throws IOException {
        List<String> key = sharedKey(contract);
        if (key.isEmpty()) {
            return List.of();
        }
        long[] own = keys.of(file, key, contract);
        List<Finding> found = new ArrayList<>();
        for (LedgerEntry other : standing.allCounting().stream()
                .filter(each -> !each.sender().equals(file.sender())
                        && !each.file().fileId().equals(file.file().fileId()))
                .sorted(Comparator.comparing(FileOrder::of))
                .toList()) {
            String name = other.file().name();
            try {
                long[] shared = Arrays.stream(keys.of(other, key, contract))
                        .filter(hash -> Arrays.binarySearch(own, hash) >= 0)
                        .toArray();
                long[] known = shared.length > 0 && counting.isPresent()
                        ? keys.of(counting.get(), key, contract)
                        : new long[0];
                long[] added = Arrays.stream(shared)
                        .filter(hash -> Arrays.binarySearch(known, hash) < 0)
                        .toArray();
                if (added.length > 0) {
                    found.add(new Finding(
                            Message.of("foreign.keys")
                                    .with("rows", added.length)
                                    .with(
                                            "columns",
                                            key.stream().map(contract::titleOf).toList())
                                    .with("file", name),
                            Arrays.stream(added).sum()));
                }
            } catch (IOException | RuntimeException e) {
                // Damage to an earlier file must not fail this one. If HDFS is down, the next step fails.
                found.add(new Finding(
                        Message.of("foreign.unreadable")
                                .with("file", name)
                                .with("reason", e.toString().lines().findFirst().orElse("")),
                        StoredKeys.hash(name)));
            }
        }
        return found;
    }

    private static Question question(LedgerEntry file, List<Finding> found) {
        List<Message> reasons = new ArrayList<>(
                found.stream().limit(MAX_REASONS).map(Finding::reason).toList());
        if (found.size() > MAX_REASONS) {
            reasons.add(Message.of("foreign.more").with("count", found.size() - MAX_REASONS));
        }
        return new Question(
                Question.Kind.FOREIGN_ROWS,
                "",
                file.file().fileId() + "-"
                        + Long.toHexString(
                                found.stream().mapToLong(Finding::hash).sum()),
                Message.of("foreign.question")
                        .with("sender", file.sender().orElseThrow())
                        .with("reasons", reasons),
                List.of(
                        new Choice(Question.REFUSE, Message.of("question.refuse")),
                        new Choice(STORE, Message.of("foreign.store"))));
    }
}
