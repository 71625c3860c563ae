package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a person must decide before the rows of a file count.
 *
 * @param subject what it is about, such as the name of a column; may be empty
 * @param scope a hash of the file's header, or of whatever else limits the files that one answer fits
 * @param choices at least two, of which an event has the first four; "yes" stands before "no", and otherwise the likeliest is first
 * @param recommendation the index of the recommended choice; -1 if none is safe to take without a person
 */
public record Question(
        Kind kind,
        String subject,
        String scope,
        Message text,
        List<Choice> choices,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int recommendation) {
    /** Reason of the failure of a file that waits for an answer. */
    public static final String REASON = "question";

    /** The answer that none of the file's rows shall count. */
    public static final String REFUSE = "refuse";

    /** Starts an answer to {@link Kind#COLUMN} that names a header. */
    public static final String HEADER_PREFIX = "header:";

    /** Starts an answer that names the sender of the file. */
    public static final String SENDER_PREFIX = "sender:";

    /** The subject of the question about the date of one file that states none. */
    public static final String OWN_DATE = "own-date";

    /** The subject of the question of {@link Kind#HEADER} about the parameters that one run lacks. */
    public static final String PARAMETERS = "parameters";

    public Question {
        choices = List.copyOf(choices);
    }

    /** One that recommends its first choice. */
    public Question(Kind kind, String subject, String scope, Message text, List<Choice> choices) {
        this(kind, subject, scope, text, choices, 0);
    }

    /** What can be asked. */
    public enum Kind {
        CHARSET,
        HEADER,
        UNNAMED_FIELD,
        COLUMN,
        UNIT,
        DECIMAL,
        PERCENT,
        DATE_ORDER,
        TOTAL,
        SECOND_TABLE,
        LIST,
        UNSEEN_ROWS,
        SAME_ROWS,
        UNUSUAL,
        REPLACES,
        SHEET,
        FOREIGN_ROWS;

        /** Whether an answer can hold for later files. */
        public boolean canLast() {
            return this != TOTAL && this != SAME_ROWS && this != UNUSUAL && this != REPLACES && this != FOREIGN_ROWS;
        }

        /** The name of such a question in {@code landfall.open}, such as {@code date-order}. */
        public String topic(String subject) {
            return name().toLowerCase(Locale.ROOT).replace('_', '-') + (subject.isEmpty() ? "" : ":" + subject);
        }
    }

    /**
     * One answer.
     *
     * @param value what is recorded
     * @param columns headers of the preview
     * @param rows the first rows that this answer gives; none if it refuses the file, or if they are not known
     */
    public record Choice(String value, Message label, List<String> columns, List<List<String>> rows) {
        public Choice {
            columns = List.copyOf(columns);
            rows = rows.stream().map(List::copyOf).toList();
        }

        /** Without a preview. */
        public Choice(String value, Message label) {
            this(value, label, List.of(), List.of());
        }
    }

    /** The choice that may be taken without a person. */
    public Optional<Choice> recommended() {
        return recommendsNone()
                ? Optional.empty()
                : choices.stream().skip(recommendation).findFirst();
    }

    /** Whether an answer can hold for later files. */
    public boolean canLast() {
        return kind.canLast() && !subject.equals(OWN_DATE) && !(kind == Kind.HEADER && subject.equals(PARAMETERS));
    }

    /** Whether only a person can answer. */
    public boolean recommendsNone() {
        return recommendation < 0;
    }

    /** What previews and trials assume: the recommended choice, or else the first, unless that leaves out what another keeps. */
    public Choice likeliest() {
        return recommended()
                .or(() -> choices.stream()
                        .filter(choice -> choice.value().equals("keep")
                                && choices.get(0).value().equals("leave-out"))
                        .findFirst())
                .orElse(choices.get(0));
    }

    /** The same question, in which the choice with this index is recommended. */
    public Question recommending(int index) {
        return new Question(kind, subject, scope, text, choices, index);
    }

    /** The same question with the same order of choices, of which none is recommended. */
    public Question withoutRecommendation() {
        return recommending(-1);
    }

    public Question withText(Message other) {
        return new Question(kind, subject, scope, other, choices, recommendation);
    }

    /** The same question with other choices, such as those with previews. */
    public Question withChoices(List<Choice> others) {
        return new Question(kind, subject, scope, text, others, recommendation);
    }

    /** Equal for all files of a dataset that raise the same question. */
    public String id() {
        return kind.topic(subject) + "@" + scope;
    }

    /** The other name of the column {@link #subject()} that an answer confirms, if it does. */
    public Optional<String> alias(String answer) {
        return kind == Kind.COLUMN && answer.startsWith(HEADER_PREFIX)
                ? Optional.of(answer.substring(HEADER_PREFIX.length()))
                : Optional.empty();
    }
}
