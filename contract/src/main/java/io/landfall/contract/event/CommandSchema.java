package io.landfall.contract.event;

import static io.landfall.contract.event.CommandArgument.ALL_FILES;
import static io.landfall.contract.event.CommandArgument.ANSWERS;
import static io.landfall.contract.event.CommandArgument.ASK;
import static io.landfall.contract.event.CommandArgument.CHOSEN;
import static io.landfall.contract.event.CommandArgument.CONTRACT;
import static io.landfall.contract.event.CommandArgument.DATASET;
import static io.landfall.contract.event.CommandArgument.DRY_RUN;
import static io.landfall.contract.event.CommandArgument.FILES;
import static io.landfall.contract.event.CommandArgument.FILE_ID;
import static io.landfall.contract.event.CommandArgument.FROM;
import static io.landfall.contract.event.CommandArgument.LANGUAGE;
import static io.landfall.contract.event.CommandArgument.LASTING;
import static io.landfall.contract.event.CommandArgument.LIST;
import static io.landfall.contract.event.CommandArgument.NAME;
import static io.landfall.contract.event.CommandArgument.OLDER;
import static io.landfall.contract.event.CommandArgument.OLDER_CONTRACTS;
import static io.landfall.contract.event.CommandArgument.PARALLELISM;
import static io.landfall.contract.event.CommandArgument.QUESTION;
import static io.landfall.contract.event.CommandArgument.REASON;
import static io.landfall.contract.event.CommandArgument.RELEASE;
import static io.landfall.contract.event.CommandArgument.RENAME;
import static io.landfall.contract.event.CommandArgument.REVISED;
import static io.landfall.contract.event.CommandArgument.REVISION;
import static io.landfall.contract.event.CommandArgument.SAVEPOINT;
import static io.landfall.contract.event.CommandArgument.TO;
import static io.landfall.contract.event.CommandArgument.WITHOUT_CORRECTIONS;
import static io.landfall.contract.event.CommandArgument.WORKBOOK;
import static io.landfall.contract.event.StageEvent.DEPLOYER;
import static io.landfall.contract.event.StageEvent.FLINK_JOB;
import static io.landfall.contract.event.StageEvent.REPORT_JOB;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command verb: the part that executes it, and its arguments. {@code schema/event/landfall.command.json} contains the
 * same as JSON Schema.
 *
 * @param recipient the part, as named in the source of its events
 */
record CommandSchema(String verb, String recipient, List<CommandArgument> required, List<CommandArgument> optional) {
    private static final int LONGEST_SHOWN = 100;
    private static final List<CommandArgument> CHOICE = List.of(FILE_ID, FROM, TO, CONTRACT, OLDER_CONTRACTS);

    private static final Map<String, CommandSchema> ALL = Stream.of(
                    new CommandSchema(
                            "reprocess",
                            FLINK_JOB,
                            List.of(DATASET),
                            List.of(FILE_ID, FROM, TO, CONTRACT, OLDER_CONTRACTS, WITHOUT_CORRECTIONS)),
                    new CommandSchema("verify", FLINK_JOB, List.of(DATASET), CHOICE),
                    new CommandSchema("accept", FLINK_JOB, List.of(DATASET), List.of(ANSWERS, ASK)),
                    new CommandSchema(
                            "answer", FLINK_JOB, List.of(DATASET, QUESTION, CHOSEN), List.of(FILE_ID, LASTING)),
                    new CommandSchema("reopen", FLINK_JOB, List.of(DATASET), List.of(FILE_ID, QUESTION, ALL_FILES)),
                    new CommandSchema("propose", FLINK_JOB, List.of(DATASET), List.of(ANSWERS, RENAME)),
                    new CommandSchema("include", FLINK_JOB, List.of(DATASET, NAME), List.of()),
                    new CommandSchema("pause", FLINK_JOB, List.of(DATASET), List.of()),
                    new CommandSchema("resume", FLINK_JOB, List.of(DATASET), List.of()),
                    new CommandSchema("fail", FLINK_JOB, List.of(DATASET, FILE_ID, REASON), List.of()),
                    new CommandSchema("withdraw", FLINK_JOB, List.of(DATASET, FILE_ID, REASON), List.of()),
                    new CommandSchema("rejects", FLINK_JOB, List.of(DATASET, FILE_ID), List.of(WORKBOOK, LANGUAGE)),
                    new CommandSchema("sample", FLINK_JOB, List.of(DATASET, FILE_ID), List.of()),
                    new CommandSchema("try", FLINK_JOB, List.of(DATASET), List.of()),
                    new CommandSchema("check", FLINK_JOB, List.of(DATASET, LIST), List.of()),
                    new CommandSchema("land", FLINK_JOB, List.of(DATASET, LIST), List.of()),
                    new CommandSchema("janitor", FLINK_JOB, List.of(), List.of(DRY_RUN, OLDER)),
                    new CommandSchema(
                            "report", REPORT_JOB, List.of(DATASET), List.of(FROM, TO, FILES, REVISED, REVISION)),
                    new CommandSchema("redeploy", DEPLOYER, List.of(), List.of(RELEASE)),
                    new CommandSchema("rollback", DEPLOYER, List.of(), List.of(RELEASE, SAVEPOINT)),
                    new CommandSchema("rescale", DEPLOYER, List.of(PARALLELISM), List.of()),
                    new CommandSchema("savepoint", DEPLOYER, List.of(), List.of()))
            .collect(Collectors.toMap(CommandSchema::verb, Function.identity(), (one, other) -> one, TreeMap::new));

    /** The schema of a verb. */
    static Optional<CommandSchema> of(String verb) {
        return Optional.ofNullable(ALL.get(verb));
    }

    /** All verbs, sorted. */
    static List<String> verbs() {
        return List.copyOf(ALL.keySet());
    }

    /** Describes the first problem with the arguments; empty if they are valid. No argument may be blank. */
    Optional<Message> problem(Map<String, String> arguments) {
        List<CommandArgument> known = new ArrayList<>(required);
        known.addAll(optional);
        List<String> names = known.stream().map(CommandArgument::key).toList();
        for (String name : new TreeMap<>(arguments).keySet()) {
            if (!names.contains(name)) {
                return Optional.of(Message.of("argument.unknown")
                        .with("verb", verb)
                        .with("name", UntrustedText.line(name, LONGEST_SHOWN))
                        .with(
                                "hint",
                                names.isEmpty() ? Message.of("argument.takes-none") : Phrases.didYouMean(name, names)));
            }
        }
        for (CommandArgument argument : known) {
            String value = arguments.get(argument.key());
            if (value == null && required.contains(argument)) {
                return Optional.of(Message.of("argument.missing")
                        .with("verb", verb)
                        .with("name", argument.key())
                        .with("meaning", argument.meaning()));
            }
            if (value != null && !argument.accepts(value)) {
                return Optional.of(Message.of("argument.invalid")
                        .with("name", argument.key())
                        .with("value", UntrustedText.line(value, LONGEST_SHOWN))
                        .with("meaning", argument.meaning()));
            }
        }
        String from = arguments.get(FROM.key());
        String to = arguments.get(TO.key());
        return from != null && to != null && to.compareTo(from) < 0
                ? Optional.of(
                        Message.of("argument.days-reversed").with("to", to).with("from", from))
                : Optional.empty();
    }
}
