package io.landfall.reading.question;

import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.reading.decision.Decisions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Questions that only a draft asks. Their answers become part of the contract, so no file asks them again, and no id is stored. */
public final class DraftQuestions {

    /** The answer that confirms what is asked. */
    public static final String YES = "yes";

    private static final String NO = "no";
    private static final String SCOPE = "draft";

    private DraftQuestions() {}

    /** Whether no file would ask a question that a draft leaves open. */
    public static boolean isOnlyOfDrafts(Question question) {
        return question.scope().equals(SCOPE);
    }

    /** A question about reading as a draft asks it, which can't refuse its own files. */
    public static Question withoutRefusal(Question question) {
        return question.withChoices(question.choices().stream()
                .filter(choice -> !choice.value().equals(Question.REFUSE))
                .toList());
    }

    /** Whether headers were renamed. Proposals store answers by their places, so the order is fixed. */
    public static Question renamed(int count, Message pairs, boolean areLikelyApart) {
        Message text = Message.of("draft.renamed").with("count", count).with("pairs", pairs);
        Question question = yesOrNo(Kind.COLUMN, text, Message.of("draft.renamed.yes"), Message.of("draft.renamed.no"));
        return question.withChoices(Stream.concat(
                                question.choices().stream(),
                                Stream.of(HeaderQuestions.eachAlone()).filter(any -> count > 1))
                        .toList())
                .recommending(areLikelyApart ? 1 : 0);
    }

    /** Which of the later headers continues a column. An answer is its index, or their number for none. */
    public static Question continued(String header, List<String> later) {
        Stream<Message> headers = later.stream().map(name -> Message.text(Decisions.shownAmong(name, later)));
        return oneOf(
                Kind.COLUMN,
                Message.of("draft.continued").with("column", Decisions.shownAmong(header, later)),
                Stream.concat(headers, Stream.of(Message.of("draft.continued.none")))
                        .toList());
    }

    /** An answer is the index of a unit. */
    public static Question timeUnit(String header, long step, List<Unit> units) {
        Message text =
                Message.of("run.unit").with("column", Decisions.shown(header)).with("step", step);
        return oneOf(Kind.UNIT, text, units.stream().map(Unit::inWords).toList());
    }

    /** Whether the files are snapshots, with the result of each answer. Proposals store answers by their places. */
    public static Question levels(Message ifSo, Message otherwise) {
        return yesOrNo(
                Kind.REPLACES,
                Message.of("draft.levels"),
                withResult(Message.of("draft.levels.yes"), ifSo),
                withResult(Message.of("draft.levels.no"), otherwise));
    }

    /** How the files of a folder relate. An answer is the index of a relation. */
    public static Question series(List<Message> relations, List<Message> results) {
        return oneOf(
                Kind.SAME_ROWS,
                Message.of("draft.series"),
                IntStream.range(0, relations.size())
                        .mapToObj(i -> withResult(relations.get(i), results.get(i)))
                        .toList());
    }

    /** Whether it is that of {@link #series}. */
    public static boolean isAboutSeries(Question question) {
        return question.kind() == Kind.SAME_ROWS && isOnlyOfDrafts(question);
    }

    /** A kind of series as an answer. */
    public static Message relation(SeriesRules.Kind kind, boolean isComplete) {
        return switch (kind) {
            case ADDITIONS -> Message.of("draft.series.additions");
            case CUMULATIVE -> Message.of("draft.series.cumulative");
            case SNAPSHOTS -> Message.of("draft.series.snapshots");
            case OVERLAPPING -> isComplete ? Message.of("draft.series.complete") : Message.of("draft.series.by-key");
        };
    }

    /** An answer with its rows and total. */
    public static Message withResult(Message answer, Message result) {
        return Message.of("draft.series.answer").with("answer", answer).with("result", result);
    }

    /** The answer alone, which more files do not change. */
    public static Message withoutResult(Message label) {
        return label.values().get("answer") instanceof Message answer ? answer : label;
    }

    /** Whether a cross table keeps a column for each period. */
    public static Question crossTable(Message periods) {
        Message text = Message.of("sheet.cross").with("names", periods);
        return yesOrNo(Kind.HEADER, text, Message.of("sheet.cross.keep"), Message.of("sheet.cross.rows"));
    }

    /** Whether a word among numbers is a missing value. */
    public static Question missingWord(String header, String word) {
        Message text =
                Message.of("look.word").with("column", Decisions.shown(header)).with("word", word);
        return yesOrNo(Kind.COLUMN, text, Message.of("look.word.missing"), Message.of("look.word.other"));
    }

    /** Like {@link ValueQuestions#unread}, which files ask unless the answer is {@link Decisions#KEEP}. */
    public static Question unread(String subject, Message sign, boolean isUsable) {
        return Entry.of(Kind.SECOND_TABLE, subject, "", sign)
                .choice("wait", Message.of("look.wait"))
                .choice(Decisions.KEEP, Message.of("look.as-it-is"), isUsable)
                .question();
    }

    private static Question yesOrNo(Kind kind, Message text, Message yes, Message no) {
        return Entry.of(kind, "", SCOPE, text).choice(YES, yes).choice(NO, no).question();
    }

    private static Question oneOf(Kind kind, Message text, List<Message> labels) {
        Entry entry = Entry.of(kind, "", SCOPE, text);
        for (int i = 0; i < labels.size(); i++) {
            entry.choice(String.valueOf(i), labels.get(i));
        }
        return entry.question();
    }
}
