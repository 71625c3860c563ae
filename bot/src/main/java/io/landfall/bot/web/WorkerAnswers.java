package io.landfall.bot.web;

import io.javalin.http.Context;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.engine.worker.NoAnswerException;
import io.landfall.engine.worker.Worker;
import io.landfall.engine.worker.WorkerRequest;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks the worker for pages. A page that waited in vain asks again and gets the answer to its first request, so reloading never
 * occupies a further process. Only equal requests share an answer.
 */
public final class WorkerAnswers {
    public static final Duration PAGE_TIMEOUT = Duration.ofSeconds(20);

    /** A download can't ask again. */
    public static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(10);

    private static final long CHECK_MILLIS = 250;

    /** The timers of a browser's hidden tabs may run only once a minute. */
    private static final long KEPT_MINUTES = 2;

    /** Limits the threads that wait, and the answers in memory. */
    private static final int MAX_CALLS = 8;

    private final Worker worker;
    private final Clock clock;
    private final Map<Key, FutureTask<?>> calls = new HashMap<>();

    private record Key(WorkerRequest<?> request, String state) {}

    public WorkerAnswers(Worker worker, Clock clock) {
        this.worker = worker;
        this.clock = clock;
    }

    /**
     * The answer; empty if there is none yet.
     *
     * @param state changes when an earlier answer to the same request is out of date
     */
    public <A> Optional<A> await(Context context, WorkerRequest<A> request, String state, Duration timeout)
            throws IOException, InterruptedException, NoAnswerException {
        Instant deadline = clock.instant().plus(timeout);
        ClientConnection client = new ClientConnection(context);
        Key key = new Key(request, state);
        Optional<FutureTask<?>> call = start(key);
        while (!isDoneSoon(call)) {
            if (clock.instant().isAfter(deadline) || client.isClosed()) {
                return Optional.empty();
            }
            call = call.or(() -> start(key));
        }
        forget(key, call.orElseThrow());
        try {
            return Optional.of(request.answerType().cast(call.orElseThrow().get()));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof NoAnswerException refusal) {
                throw refusal;
            }
            throw new IllegalStateException("the worker was not asked", e);
        }
    }

    private synchronized boolean isDoneSoon(Optional<FutureTask<?>> call) throws InterruptedException {
        if (call.filter(FutureTask::isDone).isEmpty()) {
            TimeUnit.MILLISECONDS.timedWait(this, CHECK_MILLIS);
        }
        return call.filter(FutureTask::isDone).isPresent();
    }

    /** Empty if too many are underway. */
    private synchronized Optional<FutureTask<?>> start(Key key) {
        if (!calls.containsKey(key) && calls.size() == MAX_CALLS) {
            calls.values().removeIf(FutureTask::isDone);
        }
        if (!calls.containsKey(key) && calls.size() < MAX_CALLS) {
            FutureTask<?> call = new FutureTask<>(() -> worker.ask(key.request()));
            calls.put(key, call);
            Daemons.start("ask-worker", () -> run(key, call));
        }
        return Optional.ofNullable(calls.get(key));
    }

    private void run(Key key, FutureTask<?> call) {
        call.run();
        synchronized (this) {
            notifyAll();
        }
        // The timer must not keep an answer that was collected.
        WeakReference<FutureTask<?>> kept = new WeakReference<>(call);
        CompletableFuture.delayedExecutor(KEPT_MINUTES, TimeUnit.MINUTES).execute(() -> forget(key, kept.get()));
    }

    private synchronized void forget(Key key, @Nullable FutureTask<?> call) {
        calls.remove(key, call);
    }
}
