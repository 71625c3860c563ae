package io.landfall.bot;

import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.account.WebAccounts;
import io.landfall.bot.command.BotCommand;
import io.landfall.bot.command.ButtonAction;
import io.landfall.bot.command.Commands;
import io.landfall.bot.command.HelpCommand;
import io.landfall.bot.command.StartCommand;
import io.landfall.bot.contracts.DatasetPages;
import io.landfall.bot.contracts.MessagePages;
import io.landfall.bot.control.AcceptButton;
import io.landfall.bot.control.CommandResultNotifier;
import io.landfall.bot.control.OwnCommands;
import io.landfall.bot.control.PausedDatasets;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.control.VerbCommand;
import io.landfall.bot.database.Database;
import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.deployment.BotDeploymentsCommand;
import io.landfall.bot.deployment.DeploymentNotifier;
import io.landfall.bot.deployment.Deployments;
import io.landfall.bot.event.EventReaction;
import io.landfall.bot.event.LastSeen;
import io.landfall.bot.event.TakeEvents;
import io.landfall.bot.file.AnswerButton;
import io.landfall.bot.file.Attention;
import io.landfall.bot.file.DetailsButton;
import io.landfall.bot.file.Digests;
import io.landfall.bot.file.ExpiredRows;
import io.landfall.bot.file.FileCommandButton;
import io.landfall.bot.file.FileNotifier;
import io.landfall.bot.file.FilePages;
import io.landfall.bot.file.FileReportButton;
import io.landfall.bot.file.FileStates;
import io.landfall.bot.file.FilesCommand;
import io.landfall.bot.file.OpenQuestions;
import io.landfall.bot.file.QuestionsCommand;
import io.landfall.bot.file.RejectsButton;
import io.landfall.bot.file.ReportNotifier;
import io.landfall.bot.file.UnusualButtons;
import io.landfall.bot.file.WaitingFiles;
import io.landfall.bot.form.BuilderPages;
import io.landfall.bot.form.FormPages;
import io.landfall.bot.incoming.AnswerUpdates;
import io.landfall.bot.incoming.StoreUpdates;
import io.landfall.bot.link.LinkActions;
import io.landfall.bot.link.LinkButtons;
import io.landfall.bot.link.LinkGate;
import io.landfall.bot.link.LinkPage;
import io.landfall.bot.link.LinkUploads;
import io.landfall.bot.link.Links;
import io.landfall.bot.mail.MailFailures;
import io.landfall.bot.mail.Mails;
import io.landfall.bot.mount.MountNotifier;
import io.landfall.bot.mount.Mounts;
import io.landfall.bot.outgoing.Chats;
import io.landfall.bot.outgoing.DeliveryReaction;
import io.landfall.bot.outgoing.EventTarget;
import io.landfall.bot.outgoing.Messenger;
import io.landfall.bot.outgoing.OutgoingEvents;
import io.landfall.bot.outgoing.OutgoingMessages;
import io.landfall.bot.outgoing.PublishEvents;
import io.landfall.bot.outgoing.SendMessages;
import io.landfall.bot.overview.OverviewPages;
import io.landfall.bot.people.InviteCommand;
import io.landfall.bot.people.PeopleCommand;
import io.landfall.bot.people.PersonButton;
import io.landfall.bot.person.CommandRecords;
import io.landfall.bot.person.Persons;
import io.landfall.bot.picture.PicturePages;
import io.landfall.bot.receipt.ReceiptWriter;
import io.landfall.bot.receipt.Reminders;
import io.landfall.bot.receipt.SendReceipts;
import io.landfall.bot.receipt.SenderMessages;
import io.landfall.bot.report.FormRecipients;
import io.landfall.bot.report.GoneDocuments;
import io.landfall.bot.report.OutboxDocuments;
import io.landfall.bot.report.ReadReports;
import io.landfall.bot.report.ReportCommand;
import io.landfall.bot.report.ReportDeliveries;
import io.landfall.bot.report.ReportPages;
import io.landfall.bot.report.Reports;
import io.landfall.bot.rows.RejectPages;
import io.landfall.bot.rows.SamplePages;
import io.landfall.bot.schedule.Excuses;
import io.landfall.bot.schedule.WatchDatasets;
import io.landfall.bot.sender.ContactPages;
import io.landfall.bot.sender.DeliveryPage;
import io.landfall.bot.service.ServiceNotifier;
import io.landfall.bot.service.Services;
import io.landfall.bot.status.BotStatusCommand;
import io.landfall.bot.status.SystemPage;
import io.landfall.bot.subscription.LanguageCommand;
import io.landfall.bot.subscription.MessagesCommand;
import io.landfall.bot.table.TablePages;
import io.landfall.bot.telegram.FileSource;
import io.landfall.bot.text.Texts;
import io.landfall.bot.totals.FileDays;
import io.landfall.bot.totals.KeptFileTotals;
import io.landfall.bot.totals.KeptTotals;
import io.landfall.bot.upload.InboxFolder;
import io.landfall.bot.upload.SenderInbox;
import io.landfall.bot.upload.SentFiles;
import io.landfall.bot.upload.Uploads;
import io.landfall.bot.web.PageChanges;
import io.landfall.bot.web.Pages;
import io.landfall.bot.web.WebCommands;
import io.landfall.bot.web.WebFeature;
import io.landfall.bot.web.WebServer;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.hdfs.WebHdfsFiles;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The bot's features on one database, without the world outside: events and updates are put in, a messenger and a
 * publisher send the results. {@link BotMain} connects them to Telegram and Kafka.
 */
final class Bot implements AutoCloseable {
    private final Database database;
    private final FileStates files = new FileStates();
    private final Clock clock;
    private final Signal toAnswer = new Signal();
    private final Signal toSend = new Signal();
    private final Signal toPublish = new Signal();
    private final OutgoingMessages messages;
    private final OutgoingEvents events = new OutgoingEvents(toPublish);
    private final Chats chats;
    private final ReportDeliveries deliveries;
    private final List<BotCommand> commands;
    private final SentFiles sentFiles;
    private final RejectsButton rejectsButton;
    private final Digests digests;
    private final WaitingFiles waitingFiles;
    private final Mails mails;
    private final BotSettings settings;
    private final Datasets datasets;
    private final LastSeen lastSeen;
    private final Persons persons;
    private final CommandRecords records;
    private final PendingCommands pending;
    private final OpenQuestions questions;
    private final PausedDatasets paused;
    private final Reports reports;
    private final WebAccounts accounts;
    private final InboxFolder inbox;
    private final SenderInbox senderInbox;
    private final PageChanges changes;
    private final WebCommands webCommands;
    private final WebHdfsFiles hdfs;
    private final FileNotifier fileNotifier;

    private volatile String name = "";
    private final TakeEvents takeEvents;
    private final AnswerUpdates answerUpdates;
    private final WatchDatasets watchDatasets;

    private final KeptTotals totals;
    private final KeptFileTotals fileTotals;
    private final ReceiptWriter receipts;
    private final SendReceipts sendReceipts;
    private final Reminders reminders;
    private final List<WebFeature> pages;
    private final List<BackgroundWorker> workers = new ArrayList<>();

    /** Builds all features; nothing runs yet. */
    Bot(Database database, BotSettings settings, Clock clock) {
        this.database = database;
        this.clock = clock;
        this.settings = settings;
        this.messages = new OutgoingMessages(settings.language(), clock, toSend);
        this.chats = new Chats(settings.chats(), clock);
        this.datasets = new Datasets(database);
        this.deliveries = new ReportDeliveries(messages, events, datasets, clock);
        this.hdfs = WebHdfsFiles.at(settings.webHdfs(), settings.hdfs());
        this.mails = new Mails(
                database,
                settings.mail(),
                new OutboxDocuments(settings.outbox()),
                hdfs,
                new MailFailures(chats, messages),
                clock);
        this.lastSeen = new LastSeen();
        this.persons = new Persons(settings.allowed(), clock);
        this.records = new CommandRecords(clock);
        this.pending = new PendingCommands(messages, events, records, clock);
        this.digests = new Digests(database, files, datasets, chats, messages);
        this.questions = new OpenQuestions(datasets, chats, messages);
        this.paused = new PausedDatasets();
        this.reports = new Reports();

        this.accounts = new WebAccounts(database, persons, settings.web(), clock);
        this.commands = chatCommands();
        this.rejectsButton = new RejectsButton(files, pending, messages);
        this.inbox = new InboxFolder(settings.inbox(), settings.sentinel());
        this.senderInbox = new SenderInbox(database, inbox, clock);
        this.sentFiles = new SentFiles(database, datasets, messages, records, inbox, senderInbox);

        this.changes = new PageChanges(clock);
        this.webCommands = new WebCommands(database, events, records, clock);
        this.totals = new KeptTotals(database, settings.rows(), changes::touch, clock);
        this.fileTotals = new KeptFileTotals(settings.rows(), clock);
        this.receipts = new ReceiptWriter(datasets, fileTotals);
        SenderMessages toSenders = new SenderMessages(mails, messages);
        this.sendReceipts = new SendReceipts(database, datasets, receipts, toSenders, events, clock);
        this.reminders = new Reminders(database, datasets, totals, toSenders, clock);
        this.watchDatasets = new WatchDatasets(database, datasets, hdfs, totals, changes::touch, events, files, clock);

        this.fileNotifier =
                new FileNotifier(files, digests, questions, datasets, chats, messages, settings.eraseAfter());
        this.waitingFiles = new WaitingFiles(database, files, inbox, fileNotifier, changes, datasets);

        this.pages = webFeatures();
        this.takeEvents = new TakeEvents(database, lastSeen, reactions(), clock);
        Commands words = new Commands(commands, buttons(), sentFiles, messages, records, () -> name);
        this.answerUpdates = new AnswerUpdates(database, persons, datasets, records, words, messages, chats, clock);
    }

    private List<BotCommand> chatCommands() {
        List<BotCommand> explained = new ArrayList<>(List.of(
                new StartCommand(datasets, chats),
                new BotStatusCommand(files, new Mounts(), new Services(), paused, lastSeen, clock),
                new FilesCommand(files, datasets, messages),
                new QuestionsCommand(files, questions, messages),
                new ReportCommand(datasets, messages, pending, clock),
                new MessagesCommand(datasets, chats, messages),
                new LanguageCommand(messages)));

        explained.addAll(operatingCommands());
        explained.add(accounts.chatCommand(settings.here()));
        return withHelp(explained);
    }

    private List<ButtonAction> buttons() {
        List<ButtonAction> buttons = new ArrayList<>(List.of(
                sentFiles,
                rejectsButton,
                new DetailsButton(files, datasets, messages),
                new FileReportButton(files, reports, deliveries),
                FileCommandButton.again(files, pending, messages),
                FileCommandButton.include(files, pending, messages),
                FileCommandButton.confirm(files, pending, messages),
                new UnusualButtons(files, pending, messages),
                new AnswerButton(files, pending, messages),
                new AcceptButton(pending, messages),
                new PersonButton(persons, records, messages)));
        buttons.addAll(withButtons(commands));
        return buttons;
    }

    private List<WebFeature> webFeatures() {
        FormStore forms = new FormStore(hdfs);
        return List.of(
                accounts.pages(webCommands, datasets, messages),
                changes,
                webCommands,
                Pages.language(),
                new FilePages(database, files, questions, datasets, reports, webCommands, settings.eraseAfter()),
                new SamplePages(webCommands, hdfs, datasets),
                new RejectPages(database, webCommands, hdfs),
                this::addLinks,
                new Uploads(
                        inbox,
                        webCommands,
                        datasets,
                        key -> database.inTransaction(transaction -> files.named(transaction, key))),
                new OverviewPages(database, datasets, totals, new Attention(datasets), clock),
                new DeliveryPage(database, datasets, totals, clock),
                new ContactPages(database, datasets, webCommands, messages, mails.areOn(), () -> name, clock),
                new DatasetPages(database, datasets, paused, hdfs, webCommands),
                new MessagePages(hdfs, settings.kafka(), webCommands),
                new PicturePages(settings.rows(), datasets),
                new FormPages(datasets, forms, hdfs, webCommands, clock),
                new BuilderPages(
                        datasets, forms, database, persons, settings.rows(), webCommands, mails.areOn(), clock),
                new TablePages(settings.rows()),
                new ReportPages(database, reports, datasets, new OutboxDocuments(settings.outbox()), webCommands),
                new SystemPage(database, clock, settings.tools(), settings.web(), messages, mails, webCommands));
    }

    private void addLinks(JavalinDefaultRoutingApi routes) {
        LinkGate gate = new LinkGate(database, datasets);
        RejectPages rejects = new RejectPages(database, webCommands, hdfs);
        new LinkButtons(database, webCommands, settings.webAddress()).addTo(routes);
        new LinkPage(gate, database, senderInbox, totals, receipts, rejects, clock).addTo(routes);
        new LinkUploads(gate, database, senderInbox, records).addTo(routes);
        new LinkActions(gate, database, webCommands, rejects, clock).addTo(routes);
    }

    private List<EventReaction> reactions() {
        return List.of(
                changes,
                webCommands,
                datasets,
                fileNotifier,
                sendReceipts,
                new MountNotifier(new Mounts(), mails, chats, messages),
                new ServiceNotifier(new Services(), mails, chats, messages),
                new DeploymentNotifier(new Deployments(), chats, messages),
                new ReportNotifier(
                        deliveries, new FormRecipients(persons, datasets), pending, digests, mails, chats, messages),
                new CommandResultNotifier(pending, paused),
                new OwnCommands(
                        Map.of(
                                Verb.LOGIN,
                                accounts.handler(),
                                Verb.DISMISS,
                                new Attention(datasets),
                                Verb.EXCUSE,
                                new Excuses(datasets),
                                Verb.LINK,
                                new Links(datasets, clock),
                                Verb.UNLINK,
                                new Links(datasets, clock)),
                        events,
                        changes::touch,
                        clock),
                reports,
                records);
    }

    private static List<BotCommand> withHelp(List<BotCommand> explained) {
        List<BotCommand> all = new ArrayList<>(explained);
        all.add(1, new HelpCommand(explained));
        return all;
    }

    private List<BotCommand> operatingCommands() {
        List<BotCommand> operating = new ArrayList<>(VerbCommand.all(datasets, pending));
        operating.add(new BotDeploymentsCommand(new Deployments()));
        operating.add(new InviteCommand(persons, records, () -> name));
        operating.add(new PeopleCommand(persons));
        return operating;
    }

    private static List<ButtonAction> withButtons(List<BotCommand> commands) {
        return commands.stream()
                .filter(ButtonAction.class::isInstance)
                .map(ButtonAction.class::cast)
                .toList();
    }

    /** Takes what Telegram brings. */
    StoreUpdates storeUpdates() {
        return new StoreUpdates(database, clock, toAnswer);
    }

    /** Takes what Kafka brings. */
    TakeEvents takeEvents() {
        return takeEvents;
    }

    /** Does what is due. */
    WatchDatasets watchDatasets() {
        return watchDatasets;
    }

    /** Adds up the rows of datasets. */
    KeptTotals totals() {
        return totals;
    }

    /** Adds up the rows of files, for their receipts. */
    KeptFileTotals fileTotals() {
        return fileTotals;
    }

    /** Finds the files that no longer wait. */
    GoneDocuments goneDocuments() {
        return new GoneDocuments(database, reports, new OutboxDocuments(settings.outbox()), changes);
    }

    SendReceipts sendReceipts() {
        return sendReceipts;
    }

    Reminders reminders() {
        return reminders;
    }

    Mails mails() {
        return mails;
    }

    ReadReports readReports() {
        return new ReadReports(
                database, reports, new OutboxDocuments(settings.outbox()), settings.eraseAfter(), changes, clock);
    }

    FileDays fileDays() {
        return new FileDays(database, settings.rows(), datasets, changes::touch);
    }

    ExpiredRows expiredRows() {
        return new ExpiredRows(datasets, hdfs, changes);
    }

    WaitingFiles waitingFiles() {
        return waitingFiles;
    }

    /** Serves the pages on a port; 0 for any free one. */
    WebServer pages(int port) {
        return new WebServer(pages, settings.web(), port);
    }

    /** The messages that people see. */
    OutgoingMessages messages() {
        return messages;
    }

    /** Answers what was stored. */
    AnswerUpdates answerUpdates() {
        return answerUpdates;
    }

    /** Sends through this messenger. */
    SendMessages sendMessages(Messenger messenger) {
        List<DeliveryReaction> reactions = List.of(deliveries, rejectsButton);
        return new SendMessages(database, messages, chats, messenger, reactions, clock);
    }

    /** Publishes events through this publisher. */
    PublishEvents publishEvents(EventTarget publisher) {
        return new PublishEvents(database, events, publisher, clock);
    }

    /** Commands with what they do, for the menu of people with a role. */
    Map<String, String> menu(Role role, Texts texts) {
        Map<String, String> menu = new LinkedHashMap<>();
        commands.stream()
                .filter(command -> command.role().compareTo(role) <= 0)
                .forEach(command -> menu.put(command.word(), command.purpose(texts)));
        return menu;
    }

    /** Starts what needs no chat. */
    void start(EventTarget publisher) {
        PublishEvents publish = publishEvents(publisher);
        workers.add(BackgroundWorker.start("publish", toPublish, publish::publishWaiting));
        workers.add(BackgroundWorker.start("totals", totals.signal(), totals::refresh));
        workers.add(BackgroundWorker.start("file-totals", fileTotals.signal(), fileTotals::refresh));
        workers.add(BackgroundWorker.start("mail", mails.signal(), mails::sendNext));
        work("receipts", sendReceipts::sendDue);
        work("reminders", reminders::sendDue);
        work("digests", digests::showChanged);
        work("waiting-files", waitingFiles::check);
        work("upload-leftovers", () -> senderInbox.removeLeftovers(datasets));
        work("gone-documents", goneDocuments()::check);
        work("read-reports", readReports()::readNew);
        work("file-days", fileDays()::findNew);
        work("expired-rows", expiredRows()::check);
        workers.add(BackgroundWorker.start("schedules", datasets.changes(), watchDatasets::look));
        work("forget-updates", answerUpdates::forgetOld);
        work("forget-events", takeEvents::forgetOld);
    }

    /**
     * Begins to talk.
     *
     * @param sent gives the files that people send
     * @param userName the bot's user name
     */
    void talk(Messenger messenger, FileSource sent, String userName) {
        name = userName;
        SendMessages send = sendMessages(messenger);
        workers.add(BackgroundWorker.start("answer", toAnswer, answerUpdates::answerStored));
        workers.add(send.startUploads(toSend));
        workers.add(BackgroundWorker.start("send", toSend, send::sendDue));
        workers.add(BackgroundWorker.start("fetch", sentFiles.signal(), () -> sentFiles.fetchNext(sent)));
    }

    /** Does one more thing over and over until the bot is closed. */
    void work(String name, BackgroundWorker.Step step) {
        workers.add(BackgroundWorker.start(name, new Signal(), step));
    }

    /** Lets each worker finish its step. */
    @Override
    public void close() {
        Collections.reverse(workers);
        workers.forEach(BackgroundWorker::close);
    }
}
