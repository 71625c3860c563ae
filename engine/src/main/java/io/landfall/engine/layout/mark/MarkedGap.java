package io.landfall.engine.layout.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.layout.row.Totals;
import io.landfall.format.record.Grid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** An end that is marked only by an empty line. A later file may have another one between its rows. */
final class MarkedGap {
    private static final Mark MARK =
            Mark.ofLines(Mark.Kind.ROWS_BEFORE, LinePattern.ANY.with(LinePattern.Trait.AFTER_GAP));
    private static final int MAX_GAPS = 100;

    private MarkedGap() {}

    /** Asks if rows follow several gaps below a line. Returns the last line that is said to be no end, or 0. */
    static long passed(Grid body, Frame frame, long start, Decisions decisions) throws IOException {
        if (!decisions.marks().contains(MARK)) {
            return 0;
        }
        List<BodyLine> ends = new ArrayList<>();
        BodyLine.read(body, line -> {
            if (line.isAfterGap() && line.number() > start && ends.size() < MAX_GAPS) {
                ends.add(line);
            }
        });
        RowShape shape = frame.shape();
        int at = 0;
        while (ends.stream()
                        .skip(at + 1L)
                        .anyMatch(line -> shape.fit(line.row()).isData())
                && decisions.decide(question(ends.get(at)), Totals.LEAVE_OUT).equals(Decisions.KEEP)) {
            at++;
        }
        return at == 0 ? 0 : ends.get(at - 1).number();
    }

    /** Neither reading is known to be right. An answer holds for lines with the same first cell. */
    private static Question question(BodyLine line) {
        String label = line.row().text(line.first());
        return new Question(
                Question.Kind.SECOND_TABLE,
                "gap",
                Decisions.scope(List.of(label)),
                Message.of("mark.several-gaps").with("line", line.number()).with("text", Decisions.shown(label)),
                List.of(
                        Decisions.refusal(),
                        new Choice(Totals.LEAVE_OUT, Message.of("question.second-table.leave-out")),
                        new Choice(Decisions.KEEP, Message.of("question.second-table.keep"))));
    }
}
