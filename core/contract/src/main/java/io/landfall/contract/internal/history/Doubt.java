package io.landfall.contract.internal.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a person should decide about a version, with the effect of each answer.
 *
 * @param scope the version's id, a dot, and a hash of the effects, so that an answer to outdated effects is recognised
 * @param others the ids of the versions that it is about
 * @param foreign whether it concerns rows that are not its sender's, or a closed period. Then only the owner may see or answer it.
 * @param options in the order in which they are offered
 * @param recommended the likeliest answer; people see {@link #recommendation}
 * @param recommendsNone whether no answer is safe to take without a person
 */
public record Doubt(
        Topic topic,
        String scope,
        Message text,
        List<String> others,
        boolean foreign,
        List<Option> options,
        Answer recommended,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean recommendsNone) {
    /** Begins what stands for the question in an answer that holds from now on. */
    public static final String LASTING = "doubt:";

    /** The length of the hash in a scope. */
    public static final int SCOPE_DIGITS = 12;

    /** Follows that hash if an answer alters a closed period. So the command itself shows which role it needs. */
    public static final String ACCEPTANCE = "c";

    public Doubt {
        others = List.copyOf(others);
        options = List.copyOf(options);
    }

    /** The first option is recommended. */
    public Doubt(Topic topic, String scope, Message text, List<String> others, boolean foreign, List<Option> options) {
        this(
                topic,
                scope,
                text,
                others,
                foreign,
                options,
                options.isEmpty() ? Answer.REFUSE : options.get(0).answer(),
                false);
    }

    /** What is in doubt. An answer that holds from now on holds for one topic. */
    public enum Topic {
        /** It has or ends rows of another sender. */
        FOREIGN,
        /** It has other rows under a known name. */
        NAME_REUSED,
        /** Its span has moved on, and leaves rows of the version before behind. */
        MOVED_ON,
        /** It lacks more than a tenth of the rows that it would replace. */
        FEWER_ROWS,
        /** It covers a part of another file's span, delivery or snapshot. */
        OVERLAP,
        /** It repeats rows or keys. */
        REPEATS,
        /** Its differing rows lose against a later version. */
        LATE,
        /** It may share rows with a version whose stored rows are damaged. */
        UNCOMPARED,
        /** It lacks what people have corrected in rows that it ends. */
        CORRECTED,
        /** The same, but the job is carrying all of that over, so no one is asked yet. */
        CARRYING,
        /** Nothing speaks against it, but it alters rows of a closed period. */
        CLOSED
    }

    /** What people can answer. */
    public enum Answer {
        REPLACE,
        UPDATE,
        ADD,
        STORE,
        REFUSE,
        /** The file is read again with the corrected values in place of its own. */
        KEEP;

        /** As it stands in commands. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<Answer> of(String word) {
            return Stream.of(values())
                    .filter(answer -> answer.word().equals(word))
                    .findFirst();
        }

        /** For a button. */
        public Message label() {
            return switch (this) {
                case REPLACE -> Message.of("doubt.answer.replace");
                case UPDATE -> Message.of("doubt.answer.update");
                case ADD -> Message.of("doubt.answer.add");
                case STORE -> Message.of("doubt.answer.store");
                case REFUSE -> Message.of("doubt.answer.refuse");
                case KEEP -> Message.of("cell.keep");
            };
        }
    }

    /** An answer, and what it does. */
    public record Option(Answer answer, Effect effect) {
        /** The effect of keeping corrections is known only after the file was read again. */
        public Message inWords() {
            return answer == Answer.KEEP ? Message.of("cell.keep.effect") : effect.inWords();
        }
    }

    public Doubt with(Topic other, List<Option> offered) {
        return new Doubt(other, scope, text, others, foreign, offered, recommended, recommendsNone);
    }

    /** The answer that may be taken without a person. */
    public Optional<Answer> recommendation() {
        return recommendsNone ? Optional.empty() : Optional.of(recommended);
    }

    /** With another recommendation, or with none. */
    public Doubt recommending(Optional<Answer> answer) {
        return new Doubt(topic, scope, text, others, foreign, options, answer.orElse(recommended), answer.isEmpty());
    }

    /** No longer about one version. Its text and answers need a review then. */
    public Doubt without(String other) {
        return new Doubt(
                topic,
                scope,
                text,
                others.stream().filter(id -> !id.equals(other)).toList(),
                foreign,
                options,
                recommended,
                recommendsNone);
    }

    /** Whether an answer can hold from now on. */
    public boolean canLast(Answer answer) {
        return !foreign && answer != Answer.REFUSE && kind() == Question.Kind.REPLACES;
    }

    private Question.Kind kind() {
        if (topic == Topic.FOREIGN || topic == Topic.CLOSED) {
            return Question.Kind.FOREIGN_ROWS;
        }
        boolean isSecondFormat =
                topic == Topic.REPEATS && options.stream().anyMatch(option -> option.answer() == Answer.STORE);
        return isSecondFormat ? Question.Kind.SAME_ROWS : Question.Kind.REPLACES;
    }

    /** The form that ledger entries, events and commands have. Its kinds are those that 1.1 knows. */
    public Question question() {
        int place = options.stream().map(Option::answer).toList().indexOf(recommended);
        return new Question(
                kind(),
                "",
                scope,
                text,
                options.stream()
                        .map(option -> new Question.Choice(
                                option.answer().word(),
                                Message.of("doubt.choice")
                                        .with("answer", option.answer().label())
                                        .with("effect", option.inWords())))
                        .toList(),
                recommendsNone ? -1 : Math.max(0, place));
    }

    /** The id of the version that a question is about; empty if the question is no doubt. */
    public static Optional<String> versionOf(String question) {
        return question.matches("(replaces|same-rows|foreign-rows)@[0-9a-f]{16}-g\\d+\\.[0-9a-f]+")
                ? Optional.of(question.substring(question.indexOf('@') + 1, question.indexOf('.')))
                : Optional.empty();
    }

    /** Whether an answer to the question with this id may alter a closed period. */
    public static boolean isAcceptance(String question) {
        return versionOf(question).isPresent()
                && question.startsWith(ACCEPTANCE, question.indexOf('.') + 1 + SCOPE_DIGITS);
    }
}
