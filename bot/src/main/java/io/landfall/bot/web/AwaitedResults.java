package io.landfall.bot.web;

import io.landfall.contract.event.EventData.Command;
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

    private static final Duration PRESUMED_LOST_AFTER = Duration.ofMinutes(5);

    private final Clock clock;
    private final Map<String, Sent> sent = new HashMap<>();

    private record Sent(Command command, CompletableFuture<CommandResult> result, Instant changedAt) {}

    AwaitedResults(Clock clock) {
        this.clock = clock;
    }

    /** Notes a command. If several have one result, the first answer counts. */
    synchronized void add(String id, Command command, CompletableFuture<CommandResult> result) {
        removeExpired();
        sent.put(id, new Sent(command, result, clock.instant()));
    }

    synchronized Optional<CompletableFuture<CommandResult>> find(String id) {
        return Optional.ofNullable(sent.get(id)).map(Sent::result);
    }

    /** The result of an equal command, or else a new one. */
    synchronized CompletableFuture<CommandResult> shared(Command command) {
        removeExpired();
        return sent.values().stream()
                .filter(each -> each.command().equals(command))
                .map(Sent::result)
                .findAny()
                .orElseGet(CompletableFuture::new);
    }

    /** Whether a result can be expected without sending its command again. */
    synchronized boolean isUnderway(CompletableFuture<CommandResult> result) {
        return sent.values().stream().anyMatch(each -> each.result() == result && !isOlder(each, PRESUMED_LOST_AFTER));
    }

    synchronized void complete(CommandResult result) {
        Sent known = sent.get(result.commandId());
        if (known != null && known.result().complete(result)) {
            sent.put(result.commandId(), new Sent(known.command(), known.result(), clock.instant()));
        }
    }

    synchronized void forget(CompletableFuture<CommandResult> result) {
        sent.values().removeIf(each -> each.result() == result);
    }

    private void removeExpired() {
        sent.values().removeIf(each -> isOlder(each, each.result().isDone() ? MAX_RESULT_AGE : MAX_WAIT));
    }

    private boolean isOlder(Sent command, Duration age) {
        return command.changedAt().plus(age).isBefore(clock.instant());
    }
}
