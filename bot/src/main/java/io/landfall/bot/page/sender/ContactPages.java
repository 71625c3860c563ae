package io.landfall.bot.page.sender;

import io.javalin.http.BadRequestResponse;
import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.mail.MailAccount;
import io.landfall.bot.mail.MailFailures;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.template.TemplateWorkbook;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The page of one sender, where an admin says how they are reached, and the template that they fill in. */
public final class ContactPages implements WebFeature {
    /** The name in the local chat. In Telegram it may belong to anyone. */
    private static final String LOCAL_BOT = "landfall_local_bot";

    private static final String ROUTE = "/datasets/{dataset}/senders/";

    private final Database database;
    private final Datasets datasets;
    private final WebCommands access;
    private final OutgoingMessages messages;
    private final boolean hasMail;
    private final Supplier<String> botName;
    private final Clock clock;

    /** The bot's name is empty while it is not connected to Telegram. */
    public ContactPages(
            Database database,
            Datasets datasets,
            WebCommands access,
            OutgoingMessages messages,
            boolean hasMail,
            Supplier<String> botName,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.access = access;
        this.messages = messages;
        this.hasMail = hasMail;
        this.botName = botName;
        this.clock = clock;
    }

    public static String address(String dataset, String sender) {
        return "/datasets/" + dataset + "/senders/contact?sender=" + URLEncoder.encode(sender, StandardCharsets.UTF_8);
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(ROUTE + "template", this::template);
        routes.get(ROUTE + "contact", this::show);
        routes.post(
                ROUTE + "contact",
                context -> change(context, "contact", (transaction, contact) -> save(context, transaction, contact)));
        routes.post(
                ROUTE + "invite",
                context -> change(context, "invite", (transaction, contact) -> invite(context, transaction, contact)));
        routes.post(
                ROUTE + "disconnect",
                context -> change(context, "disconnect", (transaction, contact) -> {
                    Contacts.disconnect(transaction, contact);
                    return Pages.texts(context).get("contact.disconnected");
                }));
    }

    private DatasetContract contract(Context context) {
        return datasets.contract(context.pathParam("dataset")).orElseThrow(NotFoundResponse::new);
    }

    private Contact contact(Context context, Transaction transaction, @Nullable String sender) {
        DatasetContract contract = contract(context);
        return Optional.ofNullable(sender)
                .flatMap(contract.senders()::named)
                .map(known -> Contacts.of(transaction, contract.dataset(), known.name()))
                .orElseThrow(NotFoundResponse::new);
    }

    private void template(Context context) throws IOException {
        DatasetContract contract = contract(context);
        if (!TemplateWorkbook.fits(contract)) {
            throw new NotFoundResponse();
        }
        sendTemplate(context, contract);
    }

    /** Answers with the template of a contract that can have one. */
    public static void sendTemplate(Context context, DatasetContract contract) throws IOException {
        String name = URLEncoder.encode(TemplateWorkbook.fileName(contract), StandardCharsets.UTF_8)
                .replace("+", "%20");
        new Download(context, "xlsx", "attachment; filename*=UTF-8''" + name)
                .send(new TemplateWorkbook(contract, Pages.texts(context))::writeTo);
    }

    private void show(Context context) {
        access.permit(context, Role.ADMIN, "contact");
        Pages.show(
                context,
                "senders/contact",
                database.inTransaction(transaction -> Map.of(
                        "contract",
                        contract(context),
                        "contact",
                        contact(context, transaction, context.queryParam("sender")),
                        "hasMail",
                        hasMail,
                        "hasTelegram",
                        !botName.get().isEmpty() && !botName.get().equals(LOCAL_BOT),
                        "unsent",
                        MailFailures.open(transaction))));
    }

    /** Makes and records a change, which returns the reply. */
    private void change(Context context, String verb, BiFunction<Transaction, Contact, String> change) {
        Person person = access.permit(context, Role.ADMIN, verb);
        String sender = context.formParam("sender");
        String reply = database.inTransaction(transaction -> {
            Contact contact = contact(context, transaction, sender);
            new CommandRecords(clock)
                    .done(
                            transaction,
                            WebCommands.newId(),
                            person.onThePage(),
                            verb,
                            "dataset=" + contact.dataset() + " sender=" + contact.sender());
            return change.apply(transaction, contact);
        });
        context.result(reply);
    }

    private String save(Context context, Transaction transaction, Contact old) {
        Texts texts = Pages.texts(context);
        String email = Objects.toString(context.formParam("email"), "").strip();
        String language = Objects.toString(context.formParam("language"), "");
        if (!email.isEmpty() && !MailAccount.isAddress(email)) {
            throw new BadRequestResponse(texts.get("mail.wrong"));
        }
        if (!language.isEmpty() && !Texts.LANGUAGES.contains(language)) {
            throw new BadRequestResponse(texts.get("contact.wrong-language", String.join(", ", Texts.LANGUAGES)));
        }
        Contact contact = new Contact(
                old.dataset(),
                old.sender(),
                email,
                old.telegram(),
                old.telegramName(),
                language,
                context.formParam("receipts") != null,
                context.formParam("reminders") != null);
        Contacts.save(transaction, contact, clock.instant());
        if (!old.email().isEmpty() && !old.email().equals(email)) {
            MailFailures.end(transaction, old.email());
        }
        if (!language.isEmpty()) {
            contact.telegram().ifPresent(chat -> messages.speak(transaction, chat, language));
        }
        return texts.get(
                contact.isReachable() || !(contact.receipts() || contact.reminders())
                        ? "contact.saved"
                        : "contact.unreachable");
    }

    private String invite(Context context, Transaction transaction, Contact contact) {
        if (botName.get().isEmpty()) {
            throw new BadRequestResponse(Pages.texts(context).get("contact.no-telegram"));
        }
        return "https://t.me/" + botName.get() + "?start="
                + Contacts.invite(transaction, contact, clock.instant()).text();
    }
}
