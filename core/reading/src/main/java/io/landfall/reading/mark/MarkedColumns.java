package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.Frame;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The fields of a table from one to before another. In a text the others count as empty. */
public record MarkedColumns(int from, int to, int width) {
    /** Leaves nothing out. */
    public static final MarkedColumns ALL = new MarkedColumns(0, 0, 0);

    /** Those of the first mark that is found. A note names the others. */
    public static Optional<MarkedColumns> find(FieldNames names, Decisions decisions) {
        List<String> all = names.frame().names();
        for (Mark mark : Mark.Kind.COLUMNS.among(decisions.marks())) {
            int first = names.field(mark.names().get(0));
            int last = names.field(mark.names().get(1));
            if (first >= 0 && last >= first) {
                List<String> others = IntStream.range(0, all.size())
                        .filter(field -> field < first || field > last)
                        .filter(field -> names.frame().below().stream().anyMatch(row -> !row.isBlank(field)))
                        .mapToObj(names::name)
                        .toList();
                if (!others.isEmpty()) {
                    decisions.note(Message.of("mark.other-columns").with("columns", Decisions.listed(others)));
                }
                decisions.keep(question -> question.kind() == Question.Kind.SECOND_TABLE
                        && question.subject().equals("beside"));
                return Optional.of(new MarkedColumns(first, last + 1, all.size()));
            }
        }
        return Optional.empty();
    }

    public Grid of(Grid grid) {
        return equals(ALL) ? grid : taker -> grid.read(row -> taker.take(masked(row)));
    }

    public Frame of(Frame frame) {
        return equals(ALL)
                ? frame
                : new Frame(
                        frame.titles(),
                        rows(frame.header()),
                        rows(frame.units()),
                        cells(frame.names()),
                        rows(frame.below()));
    }

    private List<Row> rows(List<Row> rows) {
        return rows.stream().map(this::masked).toList();
    }

    private Row masked(Row row) {
        return new Row(row.line(), cells(row.cells()), row.misquoted(), row.ended());
    }

    /** Cells beyond the table stay, since they show that a record is damaged. */
    private List<String> cells(List<String> cells) {
        return IntStream.range(0, cells.size())
                .mapToObj(field -> field < from || (field >= to && field < width) ? "" : cells.get(field))
                .toList();
    }
}
