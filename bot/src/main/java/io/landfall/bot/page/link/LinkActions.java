package io.landfall.bot.page.link;

import io.javalin.http.Handler;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.rejects.RejectPages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.SenderFiles.OwnFile;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.layout.FileRef;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** What a sender can do to a file of theirs. The commands are built here; a request only chooses cells or an answer. */
public final class LinkActions implements WebFeature {
    /** Each has the file processed again. */
    private static final int MAX_CHANGES_AN_HOUR = 120;

    /** A command must fit into a record of Kafka. */
    private static final int MAX_CELLS_LENGTH = 100_000;

    private final LinkGate gate;
    private final Database database;
    private final WebCommands commands;
    private final RejectPages rejects;
    private final Clock clock;
    private final Map<Links.Holder, List<Instant>> changes = new HashMap<>();

    public LinkActions(LinkGate gate, Database database, WebCommands commands, RejectPages rejects, Clock clock) {
        this.gate = gate;
        this.database = database;
        this.commands = commands;
        this.rejects = rejects;
        this.clock = clock;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        String file = "/send/{code}/files/{key}/";
        routes.post(
                file + "correct",
                change((visit, own) -> correction(visit, own)
                        .flatMap(request -> Optional.ofNullable(visit.context().formParam("cells"))
                                .map(cells -> request.with(Argument.CELLS, cells)))));
        routes.post(
                file + "drop",
                change((visit, own) -> ofRejects(visit, own, Verb.DROP)
                        .map(request ->
                                request.with(Argument.REASON, visit.texts().get("link.drop.reason")))));
        routes.post(file + "answer", change(LinkActions::answer));
        routes.get(file + "workbook", gate.guard(this::sendWorkbook));
    }

    private static Optional<Request> ofRejects(Visit visit, OwnFile own, Verb verb) {
        FileRef file = own.view().file();
        return Optional.of(visit.request(verb, file)).filter(any -> LinkView.hasRejects(own.view()));
    }

    /** It has no reason, so the job changes no row that came valid or that the owner has corrected. */
    private static Optional<Request> correction(Visit visit, OwnFile own) {
        if (visit.context().queryParam("again") == null) {
            return ofRejects(visit, own, Verb.CORRECT);
        }
        return Optional.of(visit.request(Verb.CORRECT, own.view().file())
                        .with(Argument.LANGUAGE, visit.texts().language())
                        .with(Argument.UNDO, "undo".equals(visit.context().formParam("choice"))))
                .filter(any -> LinkView.hasCorrections(own.view()));
    }

    /** For this file only, and never from now on. Only the owner changes the lines of a form. */
    private static Optional<Request> answer(Visit visit, OwnFile own) {
        return own.question()
                .flatMap(asked -> Optional.ofNullable(visit.context().formParam("choice"))
                        .flatMap(name -> asked.request(name, false))
                        .filter(request -> !LineChanges.hasId(asked.question().id())
                                || request.find(Argument.CHOICE)
                                        .flatMap(LineChanges.Way::of)
                                        .isEmpty()));
    }

    private Handler change(BiFunction<Visit, OwnFile, Optional<Request>> command) {
        return gate.guard(visit -> {
            Optional<Request> request = named(visit).flatMap(own -> command.apply(visit, own));
            if (request.isEmpty()) {
                refuse(visit);
            } else if (!isWithinRate(visit)) {
                LinkGate.refuse(
                        visit.context(),
                        HttpStatus.TOO_MANY_REQUESTS,
                        visit.texts().get("link.many-changes", MAX_CHANGES_AN_HOUR));
            } else if (request.get().find(Argument.CELLS).orElse("").length() > MAX_CELLS_LENGTH) {
                LinkGate.refuse(
                        visit.context(),
                        HttpStatus.CONTENT_TOO_LARGE,
                        visit.texts().get("link.long-changes"));
            } else {
                send(visit, request.get());
            }
        });
    }

    /** The reply to an answer has its effect or the next question, which may concern rows of others by now. */
    private void send(Visit visit, Request request) throws IOException, InterruptedException {
        commands.answer(visit.context(), request);
        if (request.verb() == Verb.ANSWER) {
            visit.context()
                    .result(visit.texts()
                            .get(visit.context().status() == HttpStatus.OK ? "link.working" : "link.outdated"));
        }
    }

    private void sendWorkbook(Visit visit) throws IOException, InterruptedException {
        Optional<FileView> file = named(visit).map(OwnFile::view).filter(LinkView::hasRejects);
        if (file.isEmpty()) {
            refuse(visit);
        } else if (rejects.sendWorkbook(
                        visit.context(), visit.request(Verb.REJECTS, file.get().file()))
                .isPresent()) {
            LinkGate.refuse(
                    visit.context(),
                    HttpStatus.SERVICE_UNAVAILABLE,
                    visit.texts().get("link.unavailable"));
        }
    }

    /** The generation that the address names, if it is the newest one of a file of this sender. */
    private Optional<OwnFile> named(Visit visit) {
        String key = visit.context().pathParam("key");
        return database.inTurn(transaction -> visit.files().find(transaction, key.split("-", 2)[0]))
                .filter(own -> own.view().file().key().equals(key));
    }

    private static void refuse(Visit visit) {
        LinkGate.refuse(visit.context(), HttpStatus.FORBIDDEN, visit.texts().get("link.outdated"));
    }

    private synchronized boolean isWithinRate(Visit visit) {
        Instant now = clock.instant();
        List<Instant> times = changes.computeIfAbsent(
                new Links.Holder(visit.dataset(), visit.sender().name()), any -> new ArrayList<>());
        times.removeIf(time -> time.isBefore(now.minus(Duration.ofHours(1))));
        return times.size() < MAX_CHANGES_AN_HOUR && times.add(now);
    }
}
