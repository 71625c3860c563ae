package io.landfall.reading.question;

import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.columns.LineChanges.Added;
import io.landfall.contract.internal.columns.LineChanges.Way;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.reading.decision.Decisions;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Questions about which lines of a table are rows. A {@code scope} is that of the table's header. */
public final class LineQuestions {

    /** The answer that each row of a large file is examined. */
    public static final String WHOLE = "whole";

    /** The answer that a file is stored as it was read. */
    public static final String AS_IS = "as-is";

    private static final int MAX_RENAMED = 8;

    private LineQuestions() {}

    /** Why some lines may be no rows. */
    public enum Lines {
        SUMS,
        GROUPS,
        HIGHLIGHTED,
        PARTS,
        RATES,
        BLOCK,
        NAMES,
        HEADINGS,
        BLANK,
        LISTS,
        WHOLE,
        UNPROVEN,
        PAGES,
        /** The audit finds no proof that they are derived from rows. */
        LOST;

        private Message text(Message lines) {
            return switch (this) {
                case SUMS -> Message.of("look.sums").with("lines", lines);
                case GROUPS, HIGHLIGHTED -> Message.of("look.groups").with("lines", lines);
                case PARTS -> Message.of("look.parts").with("lines", lines);
                case RATES -> Message.of("look.rates").with("lines", lines);
                case BLOCK -> Message.of("look.block").with("lines", lines);
                case NAMES -> Message.of("look.names").with("lines", lines);
                case HEADINGS -> Message.of("look.headings").with("lines", lines);
                case BLANK -> Message.of("look.blank").with("lines", lines);
                case LISTS -> Message.of("look.lists").with("lines", lines);
                case WHOLE -> Message.of("look.whole").with("lines", lines);
                case UNPROVEN -> Message.of("look.unproven").with("lines", lines);
                case LOST -> Message.of("audit.question").with("lines", lines);
                case PAGES -> Message.of("printed.pages").with("lines", lines);
            };
        }
    }

    /** Whether to leave lines out. The id has neither lines nor values, so that the answer can hold for later files. */
    public static Question leaveOut(Lines why, String scope, Message lines, Advice advice) {
        return Entry.of(Kind.SECOND_TABLE, why.name().toLowerCase(Locale.ROOT), scope, why.text(lines))
                .leaveOutOrKeep(Message.of("look.leave-out"), Message.of("look.keep"), advice);
    }

    /** About names below the rows. The {@code keys} are their normalised forms. */
    public static Question secondTable(long line, List<String> names, List<String> keys, Advice advice) {
        Message text = Message.of("question.second-table").with("line", line).with("names", Decisions.listed(names));
        return Entry.of(Kind.SECOND_TABLE, "", Decisions.scope(keys), text)
                .leaveOutOrKeep(
                        Message.of("question.second-table.leave-out"),
                        Message.of("question.second-table.keep"),
                        advice);
    }

    /** About a total that disagrees with the sum of its rows. Both are spelled as in the file. */
    public static Question total(long line, String label, String column, String written, String sum, Advice advice) {
        Message text = Message.of("question.total")
                .with("line", line)
                .with("label", label)
                .with("column", Decisions.shown(column))
                .with("total", written)
                .with("sum", Decisions.shown(sum));
        return Entry.of(Kind.TOTAL, String.valueOf(line), Decisions.scope(List.of(label, written)), text)
                .leaveOutOrKeep(Message.of("question.total.leave-out"), Message.of("question.total.keep"), advice);
    }

    /** The same question about a line that a mark calls a sum, which can't be a row. */
    public static Question ofMarkedSum(Question total) {
        return total.withChoices(List.of(total.choices().get(0), Decisions.refusal()));
    }

    /** About groups that disagree with their rows. Each of the {@code heads} is a label, followed by its figures. */
    public static Question wrongSums(long firstLine, List<String> heads, Message lines, Advice advice) {
        Message text = Message.of("look.wrong-sums").with("lines", lines);
        return Entry.of(Kind.TOTAL, String.valueOf(firstLine), Decisions.scope(heads), text)
                .leaveOutOrKeep(Message.of("look.leave-out"), Message.of("look.keep"), advice);
    }

    /** About a bank statement whose turnover is not the sum of its documents. */
    public static Question turnover(long line, String label, String stated, BigDecimal sum) {
        Message text = Message.of("sections.disagrees")
                .with("line", line)
                .with("label", label)
                .with("stated", stated)
                .with("sum", sum.toPlainString());
        return Entry.of(Kind.TOTAL, String.valueOf(line), Decisions.scope(List.of(label, stated)), text)
                .choice(AS_IS, Message.of("sections.store"))
                .orRefuse();
    }

    /** About a text that goes on in further lines. */
    public static Question continued(String scope, String example, Message lines) {
        Message text = Message.of("printed.continued")
                .with("text", Decisions.shown(example))
                .with("lines", lines);
        return Entry.of(Kind.SECOND_TABLE, "continued", scope, text)
                .choice("join", Message.of("printed.continued.join"))
                .choice(Decisions.KEEP, Message.of("look.keep"))
                .orRefuse();
    }

    /** About lines whose fields no delimiter has split. */
    public static Question unsplit(String scope, String example) {
        return Entry.of(
                        Kind.SECOND_TABLE,
                        "unsplit",
                        scope,
                        Message.of("look.unsplit").with("text", Decisions.shown(example)))
                .asItIs(false);
    }

    /** About a table that may have sums, and is too long to find them. */
    public static Question tooLong(String scope, int maxRows) {
        return Entry.of(
                        Kind.SECOND_TABLE,
                        "long",
                        scope,
                        Message.of("look.too-long").with("max", maxRows))
                .asItIs(false);
    }

    /** About an odd line in the part of a large file that the search for its layout did not see. */
    public static Question unseen(long line, String content) {
        Message text = Message.of("question.unseen").with("line", line).with("text", Decisions.shown(content));
        return Entry.of(Kind.UNSEEN_ROWS, "", "large", text)
                .choice(WHOLE, Message.of("question.unseen.whole"))
                .choice(AS_IS, Message.of("question.unseen.as-is"))
                .question();
    }

    /** About a fixed form with other lines than its contract. The {@code keys} identify the differences. */
    public static Question formLines(List<String> keys, List<Message> differences, boolean isOtherForm) {
        Message text = Message.of("lines.differ").with("differences", Message.all(differences));
        return Entry.of(Kind.SECOND_TABLE, LineChanges.SUBJECT, Decisions.scope(keys), text)
                .asItIs(!isOtherForm);
    }

    /** The same question with answers that change the form. An event has room for four, so storing the file as it is may come last. */
    public static Question withLineChanges(Question formLines, Map<Way, LineChanges> changes, Way likeliest) {
        List<Choice> choices = new ArrayList<>();
        changes.forEach((way, change) -> choices.add(
                way == likeliest ? 0 : choices.size(), new Choice(change.value(way), inWords(way, change))));
        choices.addAll(formLines.choices());
        if (changes.keySet().containsAll(List.of(Way.ADD, Way.OWN, Way.RENAME))) {
            Collections.swap(choices, changes.size(), changes.size() + 1);
        }
        return formLines.withChoices(choices);
    }

    /** The same question with a last answer, that the form has dropped the missing lines. */
    public static Question withDropping(Question formLines, LineChanges changes) {
        List<Choice> choices = new ArrayList<>(formLines.choices());
        choices.add(new Choice(
                changes.value(Way.DROP), Message.of("lines.drop").with("lines", Decisions.listed(changes.dropped()))));
        return formLines.withChoices(choices);
    }

    private static Message inWords(Way way, LineChanges change) {
        Message added =
                Decisions.listed(change.added().stream().map(Added::line).toList());
        List<Message> words = new ArrayList<>();
        if (way == Way.RENAME) {
            words.add(Phrases.first(
                    change.renamed().stream()
                            .map(pair -> Message.of("lines.rename")
                                    .with("name", Decisions.shown(pair.name()))
                                    .with("line", Decisions.shown(pair.line())))
                            .toList(),
                    MAX_RENAMED));
        }
        if (way == Way.OWN) {
            words.add(Message.of("lines.own").with("lines", added));
        } else if (!change.added().isEmpty()) {
            words.add(
                    change.month().isEmpty()
                            ? Message.of("lines.add").with("lines", added)
                            : Message.of("lines.add-from")
                                    .with("lines", added)
                                    .with("month", YearMonth.parse(change.month())));
        }
        List<String> totals = change.added().stream()
                .flatMap(line -> Stream.concat(line.plus().stream(), line.minus().stream()))
                .distinct()
                .toList();
        if (!totals.isEmpty()) {
            words.add(Message.of("lines.included").with("totals", Decisions.listed(totals)));
        }
        return Message.all(words);
    }

    /**
     * About a line that may be the marked first row.
     *
     * @param labels the first cells of that line and of the other one
     * @param mayKeep whether the line is below the header
     */
    public static Question markedStart(
            long line, String content, String other, List<String> labels, boolean closes, boolean mayKeep) {
        Message text = Message.of("mark.doubtful-start")
                .with("line", line)
                .with("text", content)
                .with("other", other);
        String scope = Decisions.scope(List.of(labels.get(0), labels.get(1), String.valueOf(closes)));
        Entry entry = Entry.of(Kind.SECOND_TABLE, "start", scope, text)
                .refusal(true)
                .choice(Decisions.LEAVE_OUT, Message.of("mark.doubtful-start.below"));
        return (mayKeep ? entry.choice(Decisions.KEEP, Message.of("mark.doubtful-start.top"), closes) : entry)
                .question();
    }

    /** About a line that may end a marked table. An answer holds for lines with the same first cell. */
    public static Question markedEnd(long line, String firstCell, String content) {
        Message text = Message.of("mark.doubtful-end").with("line", line).with("text", content);
        return Entry.of(Kind.SECOND_TABLE, "end", Decisions.scope(List.of(firstCell)), text)
                .refusal(true)
                .choice(Decisions.LEAVE_OUT, Message.of("question.second-table.leave-out"))
                .choice(Decisions.KEEP, Message.of("question.second-table.keep"))
                .question();
    }

    /** Whether the empty cells of some columns stand for the value above them. */
    public static Question writtenOnce(String scope, List<String> columns) {
        Message text = Message.of("printed.once").with("columns", Decisions.listed(columns));
        return Entry.of(Kind.SECOND_TABLE, "written-once", scope, text)
                .choice("fill", Message.of("printed.once.fill"))
                .choice(Decisions.KEEP, Message.of("printed.once.keep"))
                .orRefuse();
    }
}
