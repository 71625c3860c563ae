package io.landfall.bot.status;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.mail.MailFailures;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.notice.deployment.Deployments;
import io.landfall.bot.notice.mount.Mounts;
import io.landfall.bot.notice.service.Services;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventLag;
import io.landfall.bot.state.event.LastSeen;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.contract.command.Role;
import io.landfall.contract.settings.WebAccess;
import java.net.URI;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Whether all is well, what was done today, and who asked for what. */
public final class SystemPage implements WebFeature {
    private static final int MOST = 20;

    private final Database database;
    private final Clock clock;
    private final Map<String, URI> tools;
    private final WebAccess web;
    private final FileStates files = new FileStates();
    private final Mounts mounts = new Mounts();
    private final Services services = new Services();
    private final LastSeen lastSeen = new LastSeen();
    private final Deployments deployments = new Deployments();
    private final OutgoingMessages messages;
    private final Mails mails;
    private final CommandRecords commands;
    private final WebCommands access;

    /**
     * Reads the database.
     *
     * @param tools addresses of the pages of other software, by its name
     */
    public SystemPage(
            Database database,
            Clock clock,
            Map<String, URI> tools,
            WebAccess web,
            OutgoingMessages messages,
            Mails mails,
            WebCommands access) {
        this.database = database;
        this.messages = messages;
        this.mails = mails;
        this.clock = clock;
        this.tools = Map.copyOf(tools);
        this.commands = new CommandRecords(clock);
        this.access = access;
        this.web = web;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/system", this::show);
        routes.post("/system/mail/{change}", this::changeMail);
    }

    /** Adds an address for e-mail, or removes one. */
    private void changeMail(Context context) {
        String change = context.pathParam("change");
        String address =
                Optional.ofNullable(context.formParam("address")).orElse("").strip();
        Person person = access.permit(context, Role.ADMIN, "mail " + change + " " + address);
        boolean isDone = database.inTransaction(transaction -> {
            if (!mails.change(transaction, address, change.equals("add"))) {
                return false;
            }
            commands.done(transaction, WebCommands.newId(), person.onThePage(), "mail", change + " " + address);
            return true;
        });
        context.status(isDone ? HttpStatus.OK : HttpStatus.BAD_REQUEST)
                .result(Pages.texts(context).get(isDone ? "mail." + change : "mail.wrong", address));
    }

    /** What is behind, by the key of its text. */
    private Map<String, Long> waiting(Transaction transaction) {
        Map<String, Long> waiting = new LinkedHashMap<>();
        files.inFlight(transaction).forEach((doing, count) -> waiting.put(doing, (long) count));
        waiting.put("waiting.events", EventLag.events());
        waiting.put("waiting.messages", messages.waiting(transaction));
        waiting.put("waiting.mails", mails.waiting(transaction));
        waiting.values().removeIf(count -> count == 0);
        return waiting;
    }

    private void show(Context context) {
        access.permit(context, Role.ADMIN, "system");
        Map<String, Object> values = new HashMap<>(Map.of("tools", tools, "unsafe", web.warning()));
        database.change(transaction -> values.putAll(Map.of(
                "services",
                services.troubled(transaction),
                "inbox",
                mounts.current(transaction),
                "today",
                files.finishedSince(transaction, clock.instant().truncatedTo(ChronoUnit.DAYS)),
                "parts",
                lastSeen.all(transaction),
                "waiting",
                waiting(transaction),
                "unsent",
                MailFailures.open(transaction),
                "addresses",
                mails.areOn() ? Optional.of(mails.added(transaction)) : Optional.empty(),
                "deployments",
                deployments.newest(transaction, MOST),
                "commands",
                CommandList.read(transaction, commands, context))));
        Pages.show(context, "system", values);
    }
}
