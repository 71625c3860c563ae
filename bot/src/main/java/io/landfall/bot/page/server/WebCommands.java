package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Lookups;
import io.landfall.bot.state.person.NeededRole;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.message.Message;
import io.landfall.drafting.worker.NoAnswerException;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends the commands of the pages. A request waits a little for the result. A result that comes later is kept, and the page
 * asks for it again: browsers have too few connections to hold one for each command while the job is away.
 */
public final class WebCommands implements EventReaction, WebFeature {
    /** Begins the id of everything that was asked for on a page. */
    public static final String ID_PREFIX = "web-";

    private static final String REQUESTER = "requester";

    private final Database database;
    private final OutgoingEvents events;
    private final CommandRecords records;
    private final Clock clock;
    private final AwaitedResults results;

    public WebCommands(Database database, OutgoingEvents events, CommandRecords records, Clock clock) {
        this.database = database;
        this.events = events;
        this.records = records;
        this.clock = clock;
        this.results = new AwaitedResults(clock);
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/commands/{id}", this::lateResult);
    }

    /** Refuses a visitor who may not give a command, without sending it. */
    public void check(Context context, Request request) {
        requester(context, request);
    }

    /** Lets the commands of a request pass without a person. The caller must check each of them itself. */
    public static void permitAs(Context context, String requester) {
        context.attribute(REQUESTER, requester);
    }

    private String requester(Context context, Request request) {
        String permitted = context.attribute(REQUESTER);
        if (permitted != null) {
            if (NeededRole.of(request) == Role.ADMIN) {
                throw new ForbiddenResponse(Pages.texts(context).get("periods.admins"));
            }
            if (!Lookups.areWithin(request, dataset -> false)) {
                throw new ForbiddenResponse(Pages.texts(context).said(Message.of("formula.not-seen")));
            }
            return permitted;
        }
        Person person = permit(context, NeededRole.of(request), request.verb().word() + " " + request.arguments());
        // "join" takes files from outside of the dataset.
        if (!person.seesAll()
                && (request.verb() == Verb.JOIN
                        || request.find(Argument.DATASET).filter(person::sees).isEmpty()
                        || !request.find(Argument.PROPOSAL).map(person::sees).orElse(true))) {
            throw refusal(
                    person,
                    request.verb().word() + " " + request.arguments(),
                    Pages.texts(context).get("account.limited"));
        }
        if (!person.seesAll() && !Lookups.areWithin(request, person::sees)) {
            throw refusal(
                    person,
                    request.verb().word() + " " + request.arguments(),
                    Pages.texts(context).said(Message.of("formula.not-seen")));
        }
        return person.onThePage();
    }

    /** The id for a command of a page, or for its record. */
    public static String newId() {
        return ID_PREFIX + UUID.randomUUID();
    }

    /** Records that a person put a file at a path of the inbox. */
    public void recordSent(Person person, String path) {
        database.change(transaction -> records.done(transaction, newId(), person.onThePage(), "send", path));
    }

    /** Who asks for something, if the person may do it; notes it otherwise. */
    public Person permit(Context context, Role needed, String what) {
        Person person = Visitors.of(context);
        if (!person.may(needed, Optional.empty())) {
            throw refusal(person, what, Pages.texts(context).get("forbidden", needed.word()));
        }
        return person;
    }

    private ForbiddenResponse refusal(Person person, String what, String reason) {
        database.change(transaction -> records.refuse(transaction, newId(), person.onThePage(), what));
        return new ForbiddenResponse(reason);
    }

    /** Sends a command, and answers the request with its outcome, which the page shows. */
    public void answer(Context context, Request request) throws IOException, InterruptedException {
        Command command = new Command(request.verb().word(), request.arguments(), requester(context, request));
        answerFrom(
                context,
                id -> database.change(transaction -> events.publishCommand(transaction, id, command, clock.instant())));
    }

    /** The same for work that the worker does in the place of the job. */
    public void answer(Context context, CompletableFuture<Message> work) throws IOException, InterruptedException {
        answerFrom(context, id -> {
            CompletableFuture<Message> _ = work.whenComplete((done, failure) -> results.complete(new CommandResult(
                    id,
                    failure == null ? Outcome.DONE : Outcome.REFUSED,
                    failure == null ? done : NoAnswerException.of(failure).coded(),
                    Optional.empty(),
                    Optional.empty())));
        });
    }

    private void answerFrom(Context context, Consumer<String> startWithId) throws IOException, InterruptedException {
        Instant deadline = clock.instant().plus(WorkerAnswers.PAGE_TIMEOUT);
        String id = newId();
        CompletableFuture<CommandResult> result = new CompletableFuture<>();
        results.add(id, result);
        startWithId.accept(id);
        reply(
                context,
                id,
                new ClientConnection(context)
                        .await(() -> result, clock, deadline)
                        .map(CompletableFuture::join));
    }

    /** Sends a command with further arguments from the form. */
    public void answerForm(Context context, Request request) throws IOException, InterruptedException {
        answer(context, withForm(context, request));
    }

    /** A request with further arguments from the form fields of their names. */
    public static Request withForm(Context context, Request request) {
        Map<String, String> arguments = new TreeMap<>(request.arguments());
        request.verb().arguments().forEach(argument -> arguments.computeIfAbsent(argument.key(), context::formParam));
        return new Request(request.verb(), arguments);
    }

    private void lateResult(Context context) {
        String id = context.pathParam("id");
        context.header("Cache-Control", "no-store");
        results.find(id)
                .ifPresentOrElse(
                        result -> reply(context, id, Optional.ofNullable(result.getNow(null))),
                        () -> context.status(HttpStatus.GONE)
                                .result(Pages.texts(context).get("answer-lost")));
    }

    private static void reply(Context context, String id, Optional<CommandResult> result) {
        Texts texts = Pages.texts(context);
        if (result.isEmpty()) {
            context.header("Location", "/commands/" + id).result(texts.get("no-answer"));
        } else {
            if (result.get().coded().code().equals("closing.waits")) {
                context.header("Landfall-Held", "true"); // so that the page does not go on to "saved"
            }
            context.status(result.get().outcome() == Outcome.DONE ? HttpStatus.OK : HttpStatus.CONFLICT)
                    .result(texts.said(result.get().coded()));
        }
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof CommandResult result) {
            transaction.afterCommit(() -> results.complete(result));
        }
    }
}
