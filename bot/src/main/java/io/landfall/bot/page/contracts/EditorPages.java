package io.landfall.bot.page.contracts;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.page.server.WorkerAnswers;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ColumnMatches;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.preview.EditRequest;
import io.landfall.drafting.preview.MatchRequest;
import io.landfall.drafting.worker.NoAnswerException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The editor of contracts and proposals, and the pages that match the columns of a proposal, or of waiting files, with those of a dataset. */
public final class EditorPages implements WebFeature {
    private final ShownContracts contracts;
    private final LedgerFiles hdfs;
    private final WebCommands commands;
    private final WorkerAnswers worker;
    private final ProposalTrials trials;

    public EditorPages(LedgerFiles hdfs, WebCommands commands, WorkerAnswers worker, ProposalTrials trials) {
        this.contracts = new ShownContracts(hdfs);
        this.hdfs = hdfs;
        this.commands = commands;
        this.worker = worker;
        this.trials = trials;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/edit", this::editor);
        routes.post("/datasets/{dataset}/try", this::tryContract);
        routes.get("/datasets/{dataset}/match", this::showMatching);
        routes.post("/datasets/{dataset}/match", this::join);
        routes.get("/datasets/{dataset}/columns", this::showHeaders);
        routes.post("/datasets/{dataset}/columns", this::matchHeaders);
    }

    private void editor(Context context) throws IOException {
        String dataset = ShownContracts.dataset(context);
        commands.permit(context, Verb.EDIT.role(), "edit " + dataset);
        Attributes values = new Attributes(contracts.editable(dataset));
        Pages.show(context, "editor/page", Map.of("form", new EditorForm(values, Pages.texts(context))));
    }

    /** The job answers what only programs send. */
    private void tryContract(Context context) throws IOException, InterruptedException {
        String dataset = ShownContracts.dataset(context);
        Request request = WebCommands.withForm(context, Verb.TRY.with(Argument.DATASET, dataset));
        commands.check(context, request);
        Optional<ProposedContract> proposed = contracts.proposal(dataset);
        if (request.problem().isPresent() || request.find(Argument.PREVIEW).isPresent()) {
            commands.answer(context, request);
        } else if (proposed.isPresent()) {
            commands.answer(context, trials.begin(proposed.get(), request.find(Argument.CHANGES)));
        } else {
            commands.answer(context, worker.begin(new EditRequest(dataset, request.find(Argument.CHANGES))));
        }
    }

    /** The worker collects the headers when the page is opened. The page then gets an address at which its updates do not ask again. */
    private void showHeaders(Context context) throws IOException, InterruptedException {
        String dataset = ShownContracts.dataset(context);
        DatasetContract contract = new Attributes(contracts.document(dataset)).contract();
        Optional<byte[]> json =
                context.queryParam("collected") == null ? Optional.empty() : hdfs.read(HeaderTimeline.path(dataset));
        String message = "";
        if (json.isEmpty()) {
            commands.check(context, Verb.MATCH.with(Argument.DATASET, dataset));
            MatchRequest request = new MatchRequest(dataset, Optional.empty());
            try {
                if (worker.await(context, request, contract.sha256(), WorkerAnswers.PAGE_TIMEOUT)
                        .isPresent()) {
                    context.redirect("/datasets/" + dataset + "/columns?collected=true");
                    return;
                }
            } catch (NoAnswerException e) {
                message = Pages.texts(context).said(e.coded());
            }
        }
        Optional<ShownHeaders> headers =
                json.map(bytes -> new ShownHeaders(contract, Json.read(bytes, HeaderTimeline.class), false));
        Pages.show(context, "editor/columns", Map.of("headers", headers, "message", message));
    }

    private void matchHeaders(Context context) throws IOException, InterruptedException {
        commands.answerForm(
                context,
                Verb.ANSWER
                        .with(Argument.DATASET, ShownContracts.dataset(context))
                        .with(
                                Argument.CHANGES,
                                Json.text(ShownHeaders.chosen(context.formParamMap())
                                        .headers())));
    }

    private static String target(Context context) {
        return Objects.requireNonNullElse(context.queryParam("into"), "");
    }

    private static Request request(Verb verb, Context context) {
        return verb.with(Argument.DATASET, target(context)).with(Argument.PROPOSAL, ShownContracts.dataset(context));
    }

    private void showMatching(Context context) throws IOException, InterruptedException {
        Optional<Matching> matching = matching(context);
        String message = "";
        if (matching.isEmpty()) {
            commands.check(context, request(Verb.MATCH, context));
            Optional<ProposedContract> proposal = contracts.proposal(ShownContracts.dataset(context));
            message = worker.sentence(context, new MatchRequest(target(context), proposal), "");
            matching = matching(context);
        }
        Pages.show(context, "editor/match", Map.of("matching", matching, "message", message));
    }

    private void join(Context context) throws IOException, InterruptedException {
        try {
            List<Edit> edits = matching(context)
                    .orElseThrow(() ->
                            new InvalidEditException(Message.of("edit.conflict").with("attribute", target(context))))
                    .edits(column -> Objects.requireNonNullElse(context.formParam("column." + column), ""));
            commands.answer(context, request(Verb.JOIN, context).with(Argument.CHANGES, Json.text(edits)));
        } catch (InvalidEditException e) {
            context.status(HttpStatus.CONFLICT).result(Pages.texts(context).said(e.coded()));
        }
    }

    /** Empty until the worker has compared the two contracts. */
    private Optional<Matching> matching(Context context) throws IOException {
        ProposedContract proposal =
                contracts.proposal(ShownContracts.dataset(context)).orElseThrow(NotFoundResponse::new);
        DatasetContract proposed = proposal.contract();
        Attributes target = new Attributes(contracts.document(target(context)));
        Optional<byte[]> json = hdfs.read(
                Layout.matches(target.contract().dataset(), target.contract().sha256(), proposed.sha256()));
        if (json.isEmpty()) {
            return Optional.empty();
        }
        ColumnMatches matches = Json.read(json.get(), ColumnMatches.class);
        Optional<byte[]> rows = matches.example().isPresent()
                ? hdfs.read(Layout.sample(matches.example().get()))
                : Optional.empty();
        return Optional.of(new Matching(
                proposal,
                proposed.columns().stream().filter(proposed.reading()::hasField).toList(),
                target,
                matches.known(),
                matches.likely(),
                rows.map(bytes -> Json.read(bytes, TableSample.class))));
    }
}
