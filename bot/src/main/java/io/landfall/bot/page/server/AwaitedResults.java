package io.landfall.bot.page.server;

import io.landfall.contract.event.EventData.CommandResult;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The commands of the pages by their ids, from when they are sent until shortly after their results. */
final class AwaitedResults {
    private static final Duration MAX_WAIT = Duration.ofDays(1);

    /** The timers of a browser's hidden tabs may run only once a minute. */
    private static final Duration MAX_RESULT_AGE = Duration.ofMinutes(2);

    private final Clock clock;
    private final Map<String, Sent> sent = new HashMap<>();

    private record Sent(CompletableFuture<CommandResult> result, Instant changedAt) {}

    AwaitedResults(Clock clock) {
        this.clock = clock;
    }

    synchronized void add(String id, CompletableFuture<CommandResult> result) {
        removeExpired();
        sent.put(id, new Sent(result, clock.instant()));
    }

    synchronized Optional<CompletableFuture<CommandResult>> find(String id) {
        return Optional.ofNullable(sent.get(id)).map(Sent::result);
    }

    synchronized void complete(CommandResult result) {
        Sent known = sent.get(result.commandId());
        if (known != null && known.result().complete(result)) {
            sent.put(result.commandId(), new Sent(known.result(), clock.instant()));
        }
    }

    private void removeExpired() {
        sent.values().removeIf(each -> isOlder(each, each.result().isDone() ? MAX_RESULT_AGE : MAX_WAIT));
    }

    private boolean isOlder(Sent command, Duration age) {
        return command.changedAt().plus(age).isBefore(clock.instant());
    }
}
