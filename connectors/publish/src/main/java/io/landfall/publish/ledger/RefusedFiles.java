package io.landfall.publish.ledger;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files of a dataset that one target refused. They are kept in memory only: they stay due in the target, so a new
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
    private final Map<String, Refused> byKey = new HashMap<>();
    private Duration spent = Duration.ZERO;

    RefusedFiles(Instant since) {
        this.since = since;
    }

    private record Refused(Version file, Instant sealedAt, Message reason) {}

    void add(Version version, Message reason) {
        byKey.put(
                version.stored().file().key(),
                new Refused(version, version.stored().sealedAt(), reason));
    }

    void remove(String key) {
        byKey.remove(key);
    }

    Set<String> keys() {
        return Collections.unmodifiableSet(byKey.keySet());
    }

    List<TargetGaps.Gap> gaps(Message target) {
        return byKey.values().stream()
                .map(refused -> new TargetGaps.Gap(target, refused.file().id(), refused.reason()))
                .toList();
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
        Map<Message, List<String>> names = byKey.values().stream()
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
