package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.message.Message;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.Worker;
import io.landfall.drafting.worker.WorkerRequest;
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

    /** The timers of a browser's hidden tabs may run only once a minute. */
    private static final long KEPT_MINUTES = 2;

    /** Limits the threads that wait, and the answers in memory. */
    private static final int MAX_CALLS = 8;

    private final Worker worker;
    private final Clock clock;
    private final Map<Key, CompletableFuture<Object>> calls = new HashMap<>();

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
        Key key = new Key(request, state);
        Optional<CompletableFuture<Object>> call = new ClientConnection(context)
                .await(() -> start(key).orElseGet(CompletableFuture::new), clock, deadline);
        if (call.isEmpty()) {
            return Optional.empty();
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

    /** The answer or the refusal in the visitor's language; empty if the page should ask again. */
    public String sentence(Context context, WorkerRequest<Message> request, String state)
            throws IOException, InterruptedException {
        try {
            return await(context, request, state, PAGE_TIMEOUT)
                    .map(Pages.texts(context)::said)
                    .orElse("");
        } catch (NoAnswerException e) {
            return Pages.texts(context).said(e.coded());
        }
    }

    /** Starts a request whose answer no other shares. */
    public <A> CompletableFuture<A> begin(WorkerRequest<A> request) {
        return start(new Key(request, WebCommands.newId()))
                .orElseGet(() -> CompletableFuture.failedFuture(new NoAnswerException(Message.of("worker.busy"))))
                .thenApply(request.answerType()::cast);
    }

    /** Empty if too many are underway. */
    private synchronized Optional<CompletableFuture<Object>> start(Key key) {
        if (!calls.containsKey(key) && calls.size() == MAX_CALLS) {
            calls.values().removeIf(CompletableFuture::isDone);
        }
        if (!calls.containsKey(key) && calls.size() < MAX_CALLS) {
            CompletableFuture<Object> call = new CompletableFuture<>();
            calls.put(key, call);
            Daemons.start("ask-worker", () -> run(key, call));
        }
        return Optional.ofNullable(calls.get(key));
    }

    private void run(Key key, CompletableFuture<Object> call) {
        try {
            call.complete(worker.ask(key.request()));
        } catch (NoAnswerException | InterruptedException | RuntimeException | Error e) {
            call.completeExceptionally(e);
        }
        // The timer must not keep an answer that was collected.
        WeakReference<CompletableFuture<Object>> kept = new WeakReference<>(call);
        CompletableFuture.delayedExecutor(KEPT_MINUTES, TimeUnit.MINUTES).execute(() -> forget(key, kept.get()));
    }

    private synchronized void forget(Key key, @Nullable CompletableFuture<Object> call) {
        calls.remove(key, call);
    }
}
