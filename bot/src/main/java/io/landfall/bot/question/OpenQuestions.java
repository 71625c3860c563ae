package io.landfall.bot.question;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Knows which files wait with the same question, and keeps one message for each question in the subscribed chats. */
public final class OpenQuestions {
    private static final int MAX_NAMES = 5;

    /** With more open questions in a dataset, as after an upgrade, a doubt gets no message of its own. */
    private static final int MAX_MESSAGES = 10;

    /** The message of the backlog counts the further ones. */
    private static final int MAX_MESSAGES_OF_BACKLOG = 3;

    /** Begins the codes of the messages that name a closed period. It spares reading the states of all other files that wait. */
    private static final String CLOSED_PERIOD = "\"closing.";

    private static final Duration INTERVAL = Duration.ofSeconds(3);

    private final Database database;
    private final Datasets datasets;
    private final KeptTotals totals;
    private final Chats chats;
    private final OutgoingMessages messages;
    private final Clock clock;

    public OpenQuestions(
            Database database,
            Datasets datasets,
            KeptTotals totals,
            Chats chats,
            OutgoingMessages messages,
            Clock clock) {
        this.database = database;
        this.totals = totals;
        this.clock = clock;
        this.datasets = datasets;
        this.chats = chats;
        this.messages = messages;
    }

    /** A question from when a file raises it until none waits. If it comes up again, it gets a new message. */
    private record Round(String questionKey, String askedWith) {}

    /** Takes up the new state of a file, and changes the message of a question that it no longer has. */
    public void update(Transaction transaction, FileState state, Instant now) {
        if (!state.over()) {
            return;
        }
        FileRef file = state.file();
        Optional<Round> before = round(transaction, "file_key", file.key());
        Optional<String> key = key(state);
        if (key.equals(before.map(Round::questionKey))) {
            return;
        }
        if (before.isPresent()) {
            transaction.update("delete from asking_file where file_key = ?", file.key());
            show(transaction, before.get(), file.dataset(), now, false);
        }
        if (key.isPresent()) {
            Round round = round(transaction, "question_key", key.get()).orElse(new Round(key.get(), file.key()));
            transaction.update(
                    "insert into asking_file (file_key, question_key, asked_with) values (?, ?, ?)",
                    file.key(),
                    round.questionKey(),
                    round.askedWith());
        }
    }

    /** Shows the open question of a file, if it has one. */
    public void ask(Transaction transaction, FileState state, Instant happened) {
        String dataset = state.file().dataset();
        state.openQuestion()
                .flatMap(any -> round(transaction, "file_key", state.file().key()))
                .ifPresent(round -> show(transaction, round, dataset, happened, !isOneOfMany(transaction, state)));
    }

    /**
     * Keeps the totals in the questions about closed periods up to date: they are calculated in the background, and change when another
     * file is accepted. Returns when to do it again.
     */
    public Duration followTotals() {
        database.change(transaction -> {
            List<FileState> asking = transaction.query(
                    "select body from asking_file join landed_file using (file_key) where file_key = asked_with and body like ?",
                    FileStates::read,
                    "%" + CLOSED_PERIOD + "%");
            for (FileState state : asking) {
                round(transaction, "file_key", state.file().key())
                        .ifPresent(
                                round -> show(transaction, round, state.file().dataset(), clock.instant(), false));
            }
        });
        return INTERVAL;
    }

    private static boolean isOneOfMany(Transaction transaction, FileState state) {
        boolean isInBacklog = transaction.exists(
                "select 1 from first_seen where file_key = ? and digest_key is not null",
                state.file().key());
        return (isInBacklog
                        && transaction.exists(
                                "select distinct question_key from asking_file join first_seen using (file_key) where digest_key ="
                                        + " (select digest_key from first_seen where file_key = ?) offset ? limit 1",
                                state.file().key(),
                                MAX_MESSAGES_OF_BACKLOG))
                || (state.doubt().isPresent()
                        && transaction.exists(
                                "select distinct question_key from asking_file join landed_file using (file_key) where dataset = ? offset ? limit 1",
                                state.file().dataset(),
                                MAX_MESSAGES));
    }

    private static Optional<String> key(FileState state) {
        return state.openQuestion().map(question -> FileRef.idOf(state.file().dataset(), question.id()));
    }

    private static Optional<Round> round(Transaction transaction, String column, String value) {
        return transaction.first(
                "select question_key, asked_with from asking_file where " + column + " = ? limit 1",
                row -> new Round(row.getString(1), row.getString(2)),
                value);
    }

    private void show(Transaction transaction, Round round, String dataset, Instant happened, boolean isNews) {
        Optional<ShownQuestion> asked = find(transaction, round.questionKey());
        for (long chatId : chats.subscribed(transaction, happened, dataset)) {
            Texts texts = messages.texts(transaction, chatId);
            String key = "question:" + round.askedWith() + ":" + chatId;
            Content.Text text =
                    asked.map(open -> text(open, texts)).orElseGet(() -> Content.Text.of(texts.get("question.closed")));
            if (isNews) {
                messages.put(transaction, key, chatId, text);
            } else {
                messages.edit(transaction, key, chatId, text);
            }
        }
    }

    public Content.Text text(ShownQuestion asked, Texts texts) {
        String dataset = asked.file().dataset();
        Optional<QuestionTotals> known =
                datasets.contract(dataset).map(contract -> new QuestionTotals(TotalRules.of(contract), totals));
        return new QuestionText(asked, known, texts).content(datasets.title(dataset));
    }

    /** The question of a file with all files that share it, if the file waits. */
    public Optional<ShownQuestion> sharedBy(Transaction transaction, FileState state) {
        return key(state).flatMap(key -> find(transaction, key));
    }

    /** The oldest open questions of the datasets that a person sees. */
    public List<ShownQuestion> oldest(Transaction transaction, Person person, int max) {
        return transaction
                .query(
                        "select question_key, dataset from asking_file join landed_file using (file_key)"
                                + " group by question_key, dataset order by min(listed_at), min(name), question_key",
                        row -> Map.entry(row.getString(1), row.getString(2)))
                .stream()
                .filter(open -> person.sees(open.getValue()) && !datasets.isDeleted(open.getValue()))
                .limit(max)
                .flatMap(open -> find(transaction, open.getKey()).stream())
                .toList();
    }

    private static Optional<ShownQuestion> find(Transaction transaction, String key) {
        List<FileState> first = transaction.query(
                "select body from asking_file join landed_file using (file_key)"
                        + " where question_key = ? order by listed_at, name limit ?",
                FileStates::read,
                key,
                MAX_NAMES);
        long count = transaction
                .first("select count(*) from asking_file where question_key = ?", row -> row.getLong(1), key)
                .orElse(0L);
        return first.stream()
                .findFirst()
                .filter(state -> state.question().isPresent())
                .map(state -> new ShownQuestion(
                        state, first.stream().map(FileState::file).toList(), count, true));
    }
}
