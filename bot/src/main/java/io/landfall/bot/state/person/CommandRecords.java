package io.landfall.bot.state.person;

import io.landfall.bot.state.database.MessageColumns;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.event.CommandReplays;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Who asked for what, and what came of it: of every command that changes something, wherever it was given. */
public final class CommandRecords implements EventReaction {
    private static final int LONGEST_NAME = 100;

    /** They only read for a page, or come from the collector. */
    private static final List<String> UNRECORDED =
            Verb.all(Verb.Trait.UNRECORDED).stream().map(Verb::word).toList();

    private final Clock clock;

    /** Notes commands that are refused with the time of this clock. */
    public CommandRecords(Clock clock) {
        this.clock = clock;
    }

    /**
     * A command.
     *
     * @param by who gave it, such as {@code telegram:4711}; external text
     * @param arguments its arguments on one line; external text
     * @param file the name of the file that it was about, or empty; external text
     * @param outcome what came of it, if it has an answer
     * @param message the answer; external text
     */
    public record Recorded(
            Instant at,
            String by,
            String verb,
            String arguments,
            String file,
            Optional<String> outcome,
            Message message) {}

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof Command command && !UNRECORDED.contains(command.verb())) {
            begin(transaction, event.id(), event.time());
            transaction.update(
                    "update command_record set asked_at = ?, asked_by = ?, verb = ?, arguments = ? where command_id = ?",
                    event.time(),
                    UntrustedText.line(command.requestedBy(), LONGEST_NAME),
                    UntrustedText.line(command.verb(), LONGEST_NAME),
                    new TreeMap<>(command.arguments())
                            .entrySet().stream()
                                    .map(argument -> argument.getKey() + "=" + argument.getValue())
                                    .collect(Collectors.joining(" ")),
                    event.id());
        } else if (event.data() instanceof CommandResult result
                && result.verb().filter(UNRECORDED::contains).isEmpty()) {
            begin(transaction, result.commandId(), event.time());
            transaction.update(
                    "update command_record set outcome = ?, message = ?, coded = ? where command_id = ?"
                            + (CommandReplays.isExpiry(result) ? " and outcome is null" : ""),
                    result.outcome().name(),
                    result.message(),
                    MessageColumns.coded(result.coded()),
                    result.commandId());
        }
    }

    /**
     * Notes that somebody asked for what they may not do.
     *
     * @param key names the update from Telegram that brought it
     * @param text what they wrote, or what the button carried; external text
     */
    public void refuse(Transaction transaction, String key, long userId, String text) {
        refuse(transaction, key, "telegram:" + userId, text);
    }

    /** The same for a request from anywhere; {@code by} is as in {@link Recorded}. */
    public void refuse(Transaction transaction, String key, String by, String text) {
        String verb = UntrustedText.line(text, LONGEST_NAME);
        note(transaction, "refused-" + key, by, verb, "", "REFUSED", Message.of("command.not-permitted"));
    }

    /**
     * Notes that a person changed what no other part of Landfall knows.
     *
     * @param key names the request
     * @param by who, such as {@code telegram:4711}
     * @param arguments on one line; external text
     */
    public void done(Transaction transaction, String key, String by, String verb, String arguments) {
        note(transaction, "done-" + key, by, verb, arguments, "DONE", Message.NONE);
    }

    private void note(
            Transaction transaction,
            String id,
            String by,
            String verb,
            String arguments,
            String outcome,
            Message message) {
        begin(transaction, id, clock.instant());
        transaction.update(
                "update command_record set asked_by = ?, verb = ?, arguments = ?, outcome = ?, message = ?, coded = ?"
                        + " where command_id = ?",
                by,
                verb,
                arguments,
                outcome,
                message.english(),
                MessageColumns.coded(message),
                id);
    }

    /**
     * Notes that a person sent a file in a chat.
     *
     * @param key names the update from Telegram that brought it
     * @param path where it is in the inbox; external text
     * @param problem why it is not there
     */
    public void sent(Transaction transaction, String key, long userId, String path, Optional<String> problem) {
        String outcome = problem.isPresent() ? "FAILED" : "DONE";
        note(transaction, "sent-" + key, "telegram:" + userId, "send", path, outcome, Message.text(problem.orElse("")));
    }

    /** The answer may be read before the command, since they lie in different topics. */
    private static void begin(Transaction transaction, String commandId, Instant at) {
        if (!transaction.exists("select 1 from command_record where command_id = ?", commandId)) {
            transaction.update(
                    "insert into command_record (command_id, asked_at, asked_by, verb, arguments)"
                            + " values (?, ?, '', '', '')",
                    commandId,
                    at);
        }
    }

    /** Everyone who has given a command. */
    public List<String> people(Transaction transaction) {
        return transaction.query(
                "select distinct asked_by from command_record where asked_by <> '' order by 1",
                row -> row.getString(1));
    }

    /**
     * A page of the record, the newest first.
     *
     * @param by empty for everyone
     * @param text a part of a file's name, of the verb or of its arguments; empty for all
     */
    public List<Recorded> newest(Transaction transaction, String by, String text, int from, int max) {
        return transaction.query(
                """
                select * from command_record left join lateral
                  (select name from landed_file where file_id = substring(arguments from 'fileId=([^ ]+)') limit 1) file on true
                where asked_by <> '' and ? in ('', asked_by) and (? or concat_ws(' ', verb, arguments, name) ~ ?)
                order by asked_at desc, command_id offset ? limit ?""",
                row -> new Recorded(
                        Transaction.instant(row, "asked_at").orElse(Instant.EPOCH),
                        row.getString("asked_by"),
                        row.getString("verb"),
                        row.getString("arguments"),
                        Transaction.text(row, "name").orElse(""),
                        Transaction.text(row, "outcome"),
                        MessageColumns.read(row, "message")),
                by,
                text.isEmpty(),
                inAnyCase(text),
                from,
                max);
    }

    /** A regular expression for a text. The database's locale may know the cases of ASCII letters only. */
    private static String inAnyCase(String text) {
        return text.codePoints()
                .mapToObj(letter ->
                        "[\\U%08x\\U%08x]".formatted(Character.toLowerCase(letter), Character.toUpperCase(letter)))
                .collect(Collectors.joining());
    }
}
