package io.landfall.bot.page.lookup;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import java.io.IOException;
import java.util.Optional;

/** Asks the worker about a dataset. An open page has it read again only after a change of that dataset. */
public final class Lookups {
    private final Histories histories;
    private final WorkerAnswers worker;

    /**
     * What the worker has found for a page.
     *
     * @param message why there is nothing; empty if the page should ask again
     */
    public record Lookup<A>(DatasetContract contract, String etag, Optional<A> answer, String message) {}

    public Lookups(Histories histories, WorkerAnswers worker) {
        this.histories = histories;
        this.worker = worker;
    }

    /** Empty if the page is up to date; the reply is then 304. */
    public <A> Optional<Lookup<A>> ask(Context context, DatasetContract contract, WorkerRequest<A> request)
            throws IOException, InterruptedException {
        String etag =
                "\"" + histories.readNewest(contract.dataset(), DatasetState::number) + "-" + contract.sha256() + "\"";
        if (etag.equals(context.header("If-None-Match"))) {
            context.status(HttpStatus.NOT_MODIFIED);
            return Optional.empty();
        }
        try {
            Optional<A> answer = worker.await(context, request, etag, WorkerAnswers.PAGE_TIMEOUT);
            return Optional.of(new Lookup<>(contract, etag, answer, ""));
        } catch (NoAnswerException e) {
            String message = Pages.texts(context).said(e.coded());
            return Optional.of(new Lookup<>(contract, etag, Optional.empty(), message));
        }
    }
}
