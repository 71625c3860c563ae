package io.landfall.engine.question;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Question.Kind;
import io.landfall.engine.layout.decision.Decisions;
import java.util.List;
import java.util.Locale;

/** Questions about which lines of a table are rows. A {@code scope} is that of the table's header. */
public final class LineQuestions {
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
        PAGES;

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
                case PAGES -> Message.of("printed.pages").with("lines", lines);
            };
        }
    }

    /** Whether to leave lines out. The id has neither lines nor values, so that the answer can hold for later files. */
    public static Question leaveOut(Lines why, String scope, Message lines, Advice advice) {
        return leaveOut(Kind.SECOND_TABLE, why.name().toLowerCase(Locale.ROOT), scope, why.text(lines), advice);
    }

    /**
     * About heads of groups that disagree with their rows. As with any total, the answer holds only for this file.
     *
     * @param heads the label of each head, followed by its figures
     */
    public static Question wrongSums(long firstLine, List<String> heads, Message lines, Advice advice) {
        return leaveOut(
                Kind.TOTAL,
                String.valueOf(firstLine),
                Decisions.scope(heads),
                Message.of("look.wrong-sums").with("lines", lines),
                advice);
    }

    private static Question leaveOut(Kind kind, String subject, String scope, Message text, Advice advice) {
        return advice.ask(kind, subject, scope, text, Message.of("look.leave-out"), Message.of("look.keep"));
    }

    /** About a file of which no reading is known to be right. */
    public static Question unreadable(Kind kind, String subject, String scope, Message text) {
        return new Question(
                kind,
                subject,
                scope,
                text,
                List.of(Decisions.refusal(), new Choice(Decisions.KEEP, Message.of("look.as-it-is"))));
    }
}
