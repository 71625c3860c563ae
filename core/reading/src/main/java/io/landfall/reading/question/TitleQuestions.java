package io.landfall.reading.question;

import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.reading.decision.Decisions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Questions about what the title or the path of a file states: date, period, sender, unit and rate. */
public final class TitleQuestions {

    /** The answer that a sender is the known one. */
    public static final String SAME = "same";

    private static final int MAX_DATES = 3;

    private TitleQuestions() {}

    /** Whether the day of printing is the date of the file. Texts with the same {@code shape} share an answer. */
    public static Question printedDate(DateSource source, String shape, Message date) {
        return ofDate(source, shape, Message.of("date.printed").with("date", date))
                .choice("printed", Message.of("date.printed-is-date"))
                .orRefuse();
    }

    /** An answer is the name of an order in lower case. */
    public static Question dateOrder(
            DateSource source, String shape, String spelling, Message place, Map<DateOrder, Message> meanings) {
        Entry entry = ofDate(
                source, shape, Message.of("date.order").with("date", spelling).with("place", place));
        meanings.forEach((order, day) -> entry.choice(order.name().toLowerCase(Locale.ROOT), day));
        return entry.question();
    }

    /** An answer is a position from 1, so that it can hold for later texts of the same shape. */
    public static Question whichDate(DateSource source, String shape, Message place, List<Message> dates) {
        Entry entry = ofDate(source, shape, Message.of("date.which").with("place", place));
        for (int i = 0; i < dates.size(); i++) {
            entry.choice(String.valueOf(i + 1), dates.get(i));
        }
        return entry.question();
    }

    /**
     * The date of one file that has none in its contract's place. An answer is a date and time.
     *
     * @param dates the likeliest first
     */
    public static Question ownDate(
            String path, Message place, Map<LocalDateTime, Message> dates, Optional<LocalDateTime> recommended) {
        Entry entry = ownDate(path, Message.of("date.unknown").with("place", place));
        Stream.concat(recommended.stream(), dates.keySet().stream())
                .distinct()
                .limit(MAX_DATES)
                .forEach(date -> entry.choice(date.toString(), dates.getOrDefault(date, Message.NONE)));
        return recommended.isPresent() ? entry.orRefuse() : entry.orRefuse().withoutRecommendation();
    }

    /** The id of that question, whatever its choices. */
    public static String ownDateId(String path) {
        return ownDate(path, Message.NONE).orRefuse().id();
    }

    private static Entry ownDate(String path, Message text) {
        return Entry.of(Kind.DATE_ORDER, Question.OWN_DATE, Decisions.scope(List.of(path)), text);
    }

    /** A place with the date that it states, for people. */
    public record Place(DateSource source, Message date) {
        private String value() {
            return source.name().toLowerCase(Locale.ROOT);
        }
    }

    /** About two places that contradict each other. An answer is a place, and files share it if their {@code keys} are equal. */
    public static Question otherDate(List<String> keys, Place own, Place other, Optional<DateSource> recommended) {
        Message text = Message.of("date.contradiction").with("one", own.date()).with("other", other.date());
        Question question = ofDate(own.source(), other.value() + " " + keys, text)
                .choice(own.value(), own.date())
                .choice(other.value(), other.date(), recommended.equals(Optional.of(other.source())))
                .orRefuse();
        return recommended.isPresent() ? question : question.withoutRecommendation();
    }

    /** Whose file it is. Its kind is one that only the owner of the dataset can answer. */
    public static Question otherSender(String path, Message fault, String own, String other) {
        Message text = Message.of("date.whose").with("fault", fault);
        return Entry.of(Kind.FOREIGN_ROWS, "sender", Decisions.scope(List.of(path, own, other)), text)
                .choice(Question.SENDER_PREFIX + own, Message.text(Decisions.shown(own)))
                .choice(Question.SENDER_PREFIX + other, Message.text(Decisions.shown(other)))
                .orRefuse()
                .withoutRecommendation();
    }

    private static Entry ofDate(DateSource source, String shape, Message text) {
        return Entry.of(Kind.DATE_ORDER, "file-date", Decisions.scope(List.of(source.name(), shape)), text);
    }

    /** About a form whose period is not a usual one. */
    public static Question oddPeriod(String oddity, int usualMonths) {
        return period(oddity + "/" + usualMonths, Message.of("title.other-period"));
    }

    /** About a form for another number of months; 0 is less than one. */
    public static Question otherLength(int months, int usual) {
        return period(
                months + "/" + usual,
                Message.of("title.other-length").with("months", length(months)).with("usual", length(usual)));
    }

    private static String length(int months) {
        return months == 0 ? "<1" : String.valueOf(months);
    }

    private static Question period(String difference, Message text) {
        return Entry.of(Kind.SECOND_TABLE, "period", Decisions.scope(List.of(difference)), text)
                .asItIs(false);
    }

    /** Whether a name means a known sender. The {@code keys} are the normalised forms of both. */
    public static Question similarSender(String name, String known, List<String> keys, boolean isLikely) {
        Message text = Message.of("title.similar-sender")
                .with("sender", Decisions.shown(name))
                .with("known", Decisions.shown(known));
        return Entry.of(Kind.SECOND_TABLE, "sender", Decisions.scope(keys), text)
                .choice("new", Message.of("title.another-sender"))
                .choice(SAME, Message.of("title.same-sender").with("known", Decisions.shown(known)), isLikely)
                .orRefuse();
    }

    /** About another unit than the declared one, or else about a scale of which the contract knows nothing. */
    public static Question unit(String found, String scale, String measure, Optional<String> declared) {
        Message text = declared.map(unit -> Message.of("look.unit")
                        .with("found", Decisions.shown(found))
                        .with("unit", unit))
                .orElse(Message.of("look.scale").with("found", Decisions.shown(found)));
        return Entry.of(Kind.UNIT, "", Decisions.scope(List.of(scale, measure)), text)
                .asItIs(false);
    }

    /**
     * The question {@link #unit} for a table of a fixed form. Each section has its own, since its figures may be of another kind.
     *
     * @param conversion that of its columns, if they can be converted
     */
    public static Question unitOfForm(Question unit, Optional<String> section, Optional<Question> conversion) {
        String scope = section.map(name -> Decisions.scope(List.of(unit.scope(), name)))
                .orElse(unit.scope());
        Entry entry =
                Entry.of(Kind.UNIT, "", scope, conversion.map(Question::text).orElse(unit.text()));
        if (conversion.isEmpty()) {
            return entry.asItIs(false);
        }
        return entry.choice(
                        ValueQuestions.CONVERT,
                        conversion.get().choices().get(0).label())
                .asItIs(true)
                .withoutRecommendation();
    }

    /** About a run that states another rate than its contract. */
    public static Question rate(String timeColumn, String found, String declared) {
        Message text = Message.of("run.other-rate").with("found", found).with("rate", declared);
        return Entry.of(Kind.UNIT, timeColumn, Decisions.scope(List.of(found)), text)
                .refusal(true)
                .choice("same", Message.of("run.other-rate.same").with("rate", declared))
                .question();
    }
}
