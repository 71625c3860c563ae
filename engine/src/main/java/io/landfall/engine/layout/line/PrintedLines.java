package io.landfall.engine.layout.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.LineAccount;
import io.landfall.engine.layout.row.PageBreaks;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.question.Advice;
import io.landfall.engine.question.LineQuestions;
import io.landfall.engine.question.LineQuestions.Lines;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lines that a table has only to fit on paper. The other rules see its body without them. */
final class PrintedLines {
    private final Set<Long> lines = new HashSet<>();
    private List<PageBreaks.Found> breaks = List.of();
    private List<Row> continued = List.of();

    private PrintedLines() {}

    static PrintedLines settle(Grid body, Frame frame, RowShape shape, Decisions decisions) throws IOException {
        PrintedLines printed = new PrintedLines();
        List<PageBreaks.Found> breaks = PageBreaks.find(body, frame, shape);
        List<Row> between = breaks.stream().map(PageBreaks.Found::row).toList();
        if (!breaks.isEmpty()
                && (decisions.policy().asksAboutContent()
                        || decisions.confirms(LineQuestions.leaveOut(
                                Lines.PAGES, frame.scope(), named(between), Advice.LEAVE_OUT)))) {
            printed.breaks = breaks;
            between.forEach(row -> printed.lines.add(row.line()));
        }
        List<Row> continued = ContinuedLines.find(printed.without(body), frame, shape, printed.lines);
        if (!continued.isEmpty()
                && decisions.confirms(LineQuestions.continued(
                        frame.scope(), continued.get(0).texts().get(0), named(continued)))) {
            printed.continued = continued;
            continued.forEach(row -> printed.lines.add(row.line()));
        }
        return printed;
    }

    private static Message named(List<Row> rows) {
        return Phrases.some(
                rows.stream().limit(LeftOut.MAX_NAMED).map(Row::line).toList(), rows.size());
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
