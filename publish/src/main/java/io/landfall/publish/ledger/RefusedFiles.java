package io.landfall.publish.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files of a dataset that one target refused. They are kept in memory only: their units stay due in the target, so a new
 * instance tries them again.
 */
final class RefusedFiles {
    private static final Duration MIN_RETRY_PAUSE = Duration.ofMinutes(1);

    /** Failed attempts take about one part in so many of the publisher's time, at most. */
    private static final int RETRY_PAUSE_FACTOR = 50;

    private static final int MAX_REASONS = 3;
    private static final int MAX_NAMES = 5;
    private static final int MAX_NAME_LENGTH = 60;

    private final Instant since;
    private final Map<String, Refused> byFileId = new HashMap<>();
    private Duration spent = Duration.ZERO;

    RefusedFiles(Instant since) {
        this.since = since;
    }

    private record Refused(FileRef file, String unit, Instant sealedAt, Message reason) {}

    void add(LedgerEntry entry, Message reason) {
        byFileId.put(entry.file().fileId(), new Refused(entry.file(), entry.unit(), entry.sealedAt(), reason));
    }

    /** Forgets a file, whichever generation of it was refused. */
    void remove(FileRef file) {
        byFileId.remove(file.fileId());
    }

    /** Whether this generation was refused. */
    boolean contains(FileRef file) {
        return refusedGeneration(file) == file.generation();
    }

    /** Whether this generation or a newer one was refused. */
    boolean covers(FileRef file) {
        return refusedGeneration(file) >= file.generation();
    }

    private int refusedGeneration(FileRef file) {
        Refused refused = byFileId.get(file.fileId());
        return refused == null ? 0 : refused.file().generation();
    }

    /** The units that have a refused file. */
    Set<String> units() {
        return byFileId.values().stream().map(Refused::unit).collect(Collectors.toSet());
    }

    /** Counts the time that a failed attempt took. */
    void spent(Duration time) {
        spent = spent.plus(time);
    }

    /** Whether to try again. An admin may have changed the target, which no event announces. */
    boolean isRetryDue(Instant now) {
        return now.isAfter(since.plus(MIN_RETRY_PAUSE))
                && now.isAfter(since.plus(spent.multipliedBy(RETRY_PAUSE_FACTOR)));
    }

    /**
     * One message for each reason. They name the oldest files and give no count, so that they stop changing while more files
     * are refused: each change is sent to the chat.
     */
    List<Message> messages(String dataset, Message target) {
        Map<Message, List<String>> names = byFileId.values().stream()
                .sorted(Comparator.comparing(Refused::sealedAt)
                        .thenComparing(refused -> refused.file().name()))
                .collect(Collectors.groupingBy(
                        Refused::reason,
                        LinkedHashMap::new,
                        Collectors.mapping(refused -> refused.file().name(), Collectors.toList())));
        return names.entrySet().stream()
                .limit(MAX_REASONS)
                .map(group -> Message.of("publish.files-refused")
                        .with("dataset", dataset)
                        .with("target", target)
                        .with("files", listed(group.getValue(), names.size() > MAX_REASONS))
                        .with("reason", group.getKey()))
                .toList();
    }

    private static Message listed(List<String> names, boolean hasOthers) {
        String first = names.stream()
                .limit(MAX_NAMES)
                .map(name -> UntrustedText.line(name, MAX_NAME_LENGTH))
                .collect(Collectors.joining(", "));
        return hasOthers || names.size() > MAX_NAMES
                ? Message.of("publish.more-files").with("files", first)
                : Message.text(first);
    }
}
