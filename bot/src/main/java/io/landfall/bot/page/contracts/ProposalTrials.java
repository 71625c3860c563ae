package io.landfall.bot.page.contracts;

import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.preview.ProposalRequest;
import io.landfall.drafting.preview.ProposalRequest.Tried;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Has the worker try proposals, and keeps the newest forecast of each. Forecasts take turns, which leaves a process for previews. */
public final class ProposalTrials {
    private final WorkerAnswers worker;
    private final Path inbox;
    private final Map<String, Begun> forecasts = new HashMap<>();
    private CompletableFuture<?> last = CompletableFuture.allOf();

    private record Begun(String basis, CompletableFuture<Tried> result) {}

    public ProposalTrials(WorkerAnswers worker, Path inbox) {
        this.worker = worker;
        this.inbox = inbox;
    }

    /** Tries changes; without any, begins the forecast unless it is known or under way. */
    public synchronized CompletableFuture<Message> begin(ProposedContract proposed, Optional<String> changes) {
        ProposalRequest request = new ProposalRequest(proposed, changes, inbox);
        return (changes.isPresent() ? worker.begin(request) : begun(proposed).orElseGet(() -> enqueue(request)))
                .thenApply(Tried::message);
    }

    private CompletableFuture<Tried> enqueue(ProposalRequest request) {
        CompletableFuture<Tried> result =
                last.handle((done, failure) -> request).thenCompose(worker::begin);
        forecasts.put(request.proposed().dataset(), new Begun(basis(request.proposed()), result));
        last = result;
        return result;
    }

    /** The proposal with its forecast, if that is ready. */
    public synchronized ProposedContract withForecast(ProposedContract proposed) {
        return begun(proposed)
                .filter(result -> result.isDone() && !result.isCompletedExceptionally())
                .flatMap(result -> proposed.survey()
                        .map(survey -> survey.with(result.join().forecast())))
                .map(proposed::with)
                .orElse(proposed);
    }

    private Optional<CompletableFuture<Tried>> begun(ProposedContract proposed) {
        return Optional.ofNullable(forecasts.get(proposed.dataset()))
                .filter(known -> known.basis().equals(basis(proposed)))
                .map(Begun::result)
                .filter(result -> !result.isCompletedExceptionally());
    }

    /** Changes with the settings of a proposal, and with its files. */
    public static String basis(ProposedContract proposed) {
        return proposed.yaml() + proposed.survey().map(Survey::stamp).orElse("");
    }
}
