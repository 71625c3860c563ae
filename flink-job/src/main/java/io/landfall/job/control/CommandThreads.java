package io.landfall.job.control;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.job.blocking.BlockingWork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import org.apache.flink.streaming.api.functions.async.ResultFuture;

/**
 * The threads of commands. Proofs, previews, bulk work, other long commands and short ones never wait for each other. Proofs and previews change
 * nothing, so they are refused before they take all places in the operator.
 */
final class CommandThreads {
    /** Of proofs, and of previews. */
    static final int MAX_WAITING = 2_000;

    private static final int LONG_AT_ONCE = 2;
    private static final Set<Verb> PREVIEWS = Set.of(Verb.TRY, Verb.MATCH, Verb.CHECK, Verb.REJECTS, Verb.SAMPLE);

    /** The others may take minutes: even {@code land}, for a file with many generations, and {@code include}, since the mount may hang. */
    private static final Set<Verb> SHORT =
            Set.of(Verb.PAUSE, Verb.RESUME, Verb.DELETE, Verb.REPLACE, Verb.FAIL, Verb.WITHDRAW);

    /** Work on whole datasets, and the collector's. An answer or a closing must not wait for it. */
    private static final Set<Verb> BULK = Set.of(Verb.REPROCESS, Verb.JANITOR, Verb.ERASE, Verb.INCLUDE, Verb.LAND);

    private final BlockingWork work;
    private final Group proofs;
    private final Group previews;
    private final Group bulk;
    private final Group longOnes;
    private final Group shortOnes;
    private final Map<String, CompletableFuture<Void>> lastTrials = new HashMap<>();

    private record Group(ExecutorService threads, Semaphore places) {}

    CommandThreads(BlockingWork work) {
        this.work = work;
        proofs = new Group(work.threads(LONG_AT_ONCE), new Semaphore(MAX_WAITING));
        previews = new Group(work.threads(LONG_AT_ONCE), new Semaphore(MAX_WAITING));
        bulk = new Group(work.threads(LONG_AT_ONCE), new Semaphore(Integer.MAX_VALUE));
        longOnes = new Group(work.threads(LONG_AT_ONCE), new Semaphore(Integer.MAX_VALUE));
        shortOnes = new Group(work.threads(1), new Semaphore(Integer.MAX_VALUE));
    }

    /** Runs a command, or else its refusal. */
    <O> void run(
            Verb verb,
            Map<String, String> arguments,
            Callable<O> command,
            Callable<O> refusal,
            ResultFuture<O> result) {
        Group group = of(verb, arguments);
        if (!group.places().tryAcquire()) {
            work.run(shortOnes.threads(), () -> List.of(refusal.call()), result);
            return;
        }
        work.run(
                verb == Verb.TRY ? ofTrial(arguments) : group.threads(),
                () -> {
                    try {
                        return List.of(command.call());
                    } finally {
                        group.places().release();
                    }
                },
                result);
    }

    /** The trials of one dataset run one after the other, so that its slow formulas leave a thread to the others. */
    private Executor ofTrial(Map<String, String> arguments) {
        String line = Argument.DATASET.in(arguments).orElse("");
        return task -> {
            lastTrials.values().removeIf(CompletableFuture::isDone);
            lastTrials.put(
                    line,
                    lastTrials.getOrDefault(line, CompletableFuture.allOf()).thenRunAsync(task, previews.threads()));
        };
    }

    private Group of(Verb verb, Map<String, String> arguments) {
        if (verb == Verb.VERIFY) {
            return proofs;
        }
        if (PREVIEWS.contains(verb)) {
            return previews;
        }
        if (BULK.contains(verb)) {
            return bulk;
        }
        if (verb == Verb.ACCEPT) {
            // With answers the contract is drafted again.
            boolean isLong = Argument.ANSWERS.in(arguments).isPresent() || arguments.containsKey(Argument.CHANGE.key());
            return isLong ? longOnes : shortOnes;
        }
        return SHORT.contains(verb) ? shortOnes : longOnes;
    }
}
