package io.landfall.reading.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.question.LineQuestions.Lines;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.PageBreaks;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lines that a table has only to fit on paper. The other rules see its body without them. */
final class PrintedLines {
    private final Set<Long> lines = new HashSet<>();
    private List<PageBreaks.Found> breaks = List.of();
    private List<Row> continued = List.of();

    /** Finds them, and asks about them. */
    PrintedLines(Grid body, Frame frame, RowShape shape, Decisions decisions) throws IOException {
        List<PageBreaks.Found> found = PageBreaks.find(body, frame, shape);
        List<Row> between = found.stream().map(PageBreaks.Found::row).toList();
        if (!found.isEmpty()
                && (decisions.readsStructure()
                        || decisions.confirms(LineQuestions.leaveOut(
                                Lines.PAGES, frame.scope(), named(between), Advice.LEAVE_OUT)))) {
            breaks = found;
            between.forEach(row -> lines.add(row.line()));
        }
        List<Row> texts = ContinuedLines.find(without(body), frame, shape, lines);
        if (!texts.isEmpty()
                && decisions.confirms(LineQuestions.continued(
                        frame.scope(), texts.get(0).texts().get(0), named(texts)))) {
            continued = texts;
            continued.forEach(row -> lines.add(row.line()));
        }
    }

    private static Message named(List<Row> rows) {
        return Phrases.first(rows.stream().map(Row::line).toList(), LeftOut.MAX_NAMED);
    }

    Grid without(Grid body) {
        return lines.isEmpty() ? body : taker -> body.read(row -> lines.contains(row.line()) || taker.take(row));
    }

    void addTo(LineAccount account) throws UnreadableFileException {
        for (PageBreaks.Found line : breaks) {
            account.skip(line.row(), line.kind());
        }
        for (Row row : continued) {
            account.join(row);
        }
    }
}
