package io.landfall.bot.page.period;

import io.landfall.bot.chat.command.ButtonAction;
import io.landfall.bot.chat.command.ButtonCall;
import io.landfall.bot.chat.outgoing.Button;
import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.control.PendingCommand;
import io.landfall.bot.control.PendingCommands;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Role;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.HeldChange;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.totals.changes.ChangeWords;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Shows each change that waits because of a closed period in the subscribed chats, with buttons that accept or undo it. */
public final class HeldNotices implements ButtonAction {
    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_NAMES = 3;
    private static final List<Verb> ANSWERS = List.of(Verb.ACCEPT, Verb.UNDO);

    private final Database database;
    private final Datasets datasets;
    private final Histories histories;
    private final Chats chats;
    private final OutgoingMessages messages;
    private final PendingCommands commands;
    private final Clock clock;
    private final Map<String, List<HeldChange>> shown = new ConcurrentHashMap<>();

    public HeldNotices(
            Database database,
            Datasets datasets,
            Histories histories,
            Chats chats,
            OutgoingMessages messages,
            PendingCommands commands,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.histories = histories;
        this.chats = chats;
        this.messages = messages;
        this.commands = commands;
        this.clock = clock;
    }

    private record Notice(String dataset, long change) {}

    /** Brings the messages up to date; returns when to do it again. */
    public Duration look() {
        for (Dataset known : datasets.all()) {
            String dataset = known.dataset();
            histories
                    .read(dataset, DatasetState::held)
                    .filter(held -> !held.equals(shown.get(dataset)))
                    .ifPresent(held -> {
                        database.change(transaction -> show(transaction, dataset, held));
                        shown.put(dataset, held);
                    });
        }
        return INTERVAL;
    }

    private void show(Transaction transaction, String dataset, List<HeldChange> held) {
        Set<String> settled = new HashSet<>(transaction.query(
                "delete from held_notice where dataset = ? returning id", row -> row.getString(1), dataset));
        List<Long> chatIds = chats.subscribed(transaction, clock.instant(), dataset);
        for (HeldChange change : held) {
            String id = id(dataset, change);
            settled.remove(id);
            transaction.update("insert into held_notice values (?, ?, ?)", id, dataset, change.number());
            for (long chatId : chatIds) {
                messages.put(
                        transaction,
                        key(id, chatId),
                        chatId,
                        text(id, dataset, change, messages.texts(transaction, chatId)));
            }
        }
        for (long chatId : chatIds) {
            HtmlText text = new HtmlText(messages.texts(transaction, chatId))
                    .dataset(datasets.title(dataset))
                    .line()
                    .say("chat.settled");
            settled.forEach(id -> messages.edit(transaction, key(id, chatId), chatId, Content.Text.of(text.markup())));
        }
    }

    /** Shows the waiting changes of a dataset once more, in the chat of a button. Returns whether there are any. */
    public boolean bring(Transaction transaction, String dataset, ButtonCall press) {
        List<HeldChange> held = shown.getOrDefault(dataset, List.of());
        for (HeldChange change : held) {
            String id = id(dataset, change);
            messages.put(
                    transaction,
                    "answer:" + press.key() + ":" + id,
                    press.chatId(),
                    text(id, dataset, change, press.texts()));
        }
        return !held.isEmpty();
    }

    /** The name of a dataset may be too long for a button. */
    private static String id(String dataset, HeldChange change) {
        return FileRef.idOf(dataset, change.number() + " " + change.cause().id());
    }

    private static String key(String id, long chatId) {
        return "held:" + id + ":" + chatId;
    }

    private Content.Text text(String id, String dataset, HeldChange held, Texts texts) {
        HtmlText text = new HtmlText(texts)
                .text("❓ ")
                .bold(texts.get("periods.held"))
                .line()
                .dataset(datasets.title(dataset));
        held.versions().stream()
                .map(Version::name)
                .distinct()
                .limit(MAX_NAMES)
                .forEach(name -> text.text(" · ").name(name));
        text.line()
                .line()
                .sentence(ChangeWords.by(
                        ChangeWords.action(held.cause()), held.cause().by()));
        text.line().sentence(held.effectInWords());
        List<Button> buttons = ANSWERS.stream()
                .map(verb -> new Button(texts.get("periods." + verb.word()), word() + ":" + verb.word() + ":" + id))
                .toList();
        return new Content.Text(text.markup(), List.of(buttons), false);
    }

    @Override
    public String word() {
        return "held";
    }

    @Override
    public Role role() {
        return Verb.ACCEPT.role();
    }

    @Override
    public String press(Transaction transaction, ButtonCall press) {
        String[] parts = press.argument().split(":", 2);
        Optional<Verb> verb = Verb.of(parts[0]).filter(ANSWERS::contains);
        Optional<Notice> notice = transaction.first(
                "select dataset, change from held_notice where id = ?",
                row -> new Notice(row.getString(1), row.getLong(2)),
                parts[parts.length - 1]);
        if (verb.isEmpty() || notice.isEmpty()) {
            return press.texts().get("chat.settled");
        }
        Request request = verb.get()
                .with(Argument.DATASET, notice.get().dataset())
                .with(Argument.CHANGE, notice.get().change());
        PendingCommand command = PendingCommand.of(press.texts().get("periods." + parts[0]) + ": "
                + datasets.title(notice.get().dataset()));

        commands.press(transaction, press, request, command);
        return "";
    }
}
