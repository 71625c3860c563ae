package io.landfall.contract.answer;

import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answers of a dataset that hold from now on.
 *
 * @param answers the oldest first
 */
public record LastingAnswers(List<Lasting> answers) {

    public LastingAnswers {
        answers = List.copyOf(answers);
    }

    /**
     * One answer.
     *
     * @param question the question's id
     * @param folder of the files that it holds for, below the dataset's; external text
     * @param choice the value of the choice
     * @param label question and choice for people
     * @param alias what it added to the contract; such an answer holds through the contract, for all folders
     * @param sender the id of the sender whose files it holds for, in any folder
     */
    public record Lasting(
            String question,
            String folder,
            String choice,
            Message label,
            Optional<Alias> alias,
            String by,
            Instant at,
            Optional<String> sender) {

        private static final String INCLUDE = "include:";

        public Lasting(
                String question,
                String folder,
                String choice,
                Message label,
                Optional<Alias> alias,
                String by,
                Instant at) {
            this(question, folder, choice, label, alias, by, at, Optional.empty());
        }

        private String key() {
            return sender.map(LastingAnswers::prefix).orElse("") + question;
        }

        /** The decision that the contract takes the files that match a pattern. */
        public static Lasting including(String pattern, String by, Instant at) {
            return new Lasting(
                    INCLUDE + pattern,
                    "",
                    pattern,
                    Message.of("command.include.label").with("pattern", pattern),
                    Optional.empty(),
                    by,
                    at);
        }

        private boolean addsPattern() {
            return question.startsWith(INCLUDE);
        }
    }

    /** Another header of a column. */
    public record Alias(String column, String header) {}

    public static LastingAnswers read(LedgerFiles files, String dataset) throws IOException {
        return files.read(Layout.answers(dataset))
                .map(json -> Json.read(json, LastingAnswers.class))
                .orElse(new LastingAnswers(List.of()));
    }

    /** The folder in the name of a file; empty for the dataset's own. */
    public static String folderOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    /**
     * The choices that may hold for the file with this name, by the ids of their questions. Its sender may only be known when it is
     * read, so those of all senders are included under keys of their own: see {@link #forSender}.
     */
    public Map<String, String> forFile(String name) {
        return answers.stream()
                .filter(answer -> answer.alias().isEmpty()
                        && !answer.addsPattern()
                        && !answer.question().startsWith(Doubt.LASTING)
                        && (answer.sender().isPresent()
                                || CodeQuestion.hasId(answer.question())
                                || answer.folder().equals(folderOf(name))))
                .collect(Collectors.toMap(Lasting::key, Lasting::choice));
    }

    /** Of the choices of {@link #forFile}, those of the folder, overruled by those of a sender. */
    public static Map<String, String> forSender(Map<String, String> choices, Optional<String> sender) {
        return forSender(choices, sender, Senders.NONE);
    }

    /** The same with the answers that the sender got under former names. */
    public static Map<String, String> forSender(Map<String, String> choices, Optional<String> sender, Senders senders) {
        Map<String, String> holding = new HashMap<>(choices);
        holding.keySet().removeIf(key -> key.startsWith("\n"));
        sender.stream()
                .flatMap(name -> senders.named(name).map(Sender::allNames).orElse(List.of(name)).stream())
                .map(LastingAnswers::prefix)
                .forEach(prefix -> choices.forEach((key, choice) -> {
                    if (key.startsWith(prefix)) {
                        holding.put(key.substring(prefix.length()), choice);
                    }
                }));
        return holding;
    }

    /** No sender's name has a line break. */
    private static String prefix(String sender) {
        return "\n" + sender + "\n";
    }

    /** What answers added to the contract. */
    public List<Alias> aliases() {
        return answers.stream()
                .flatMap(answer -> answer.alias().stream())
                .distinct()
                .toList();
    }

    /** The file patterns that {@code include} added to the contract. */
    public List<String> patterns() {
        return answers.stream()
                .filter(Lasting::addsPattern)
                .map(Lasting::choice)
                .toList();
    }

    /** With an answer in place of an earlier one for its question and folder or sender. One answer about changed columns may give several aliases. */
    public LastingAnswers with(Lasting answer) {
        LastingAnswers others = without(old -> old.key().equals(answer.key())
                && old.folder().equals(answer.folder())
                && (old.alias().equals(answer.alias()) || !answer.question().startsWith("column@")));
        return new LastingAnswers(
                Stream.concat(others.answers.stream(), Stream.of(answer)).toList());
    }

    public LastingAnswers without(Predicate<Lasting> unwanted) {
        return new LastingAnswers(answers.stream().filter(unwanted.negate()).toList());
    }
}
