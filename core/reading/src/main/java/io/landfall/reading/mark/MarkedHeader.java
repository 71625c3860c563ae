package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds a marked header: the lines that have most of its names, and at least two thirds. */
public final class MarkedHeader {
    /** How many records are searched. */
    public static final int MAX_ROWS = 20_000;

    private static final int MAX_CELLS = 1_000_000;
    private static final int ROWS_BELOW = 1_200;
    private static final int TITLE_ROWS = 3;
    private static final Pattern DATED =
            Pattern.compile("\\D*|(?=.*\\p{L}).*\\b(20\\d\\d|\\d\\d\\.\\d\\d\\.\\d\\d)(\\D.*)?");

    private MarkedHeader() {}

    public static List<Row> searched(Grid grid) throws IOException {
        return grid.first(MAX_ROWS, MAX_CELLS);
    }

    /** The frame of the newest mark that is found. */
    public static Optional<Frame> find(Grid grid, List<Mark> marks) throws IOException {
        List<Mark> headers = Mark.Kind.HEADER.among(marks);
        List<Row> rows = headers.isEmpty() ? List.of() : searched(grid);
        for (int i = headers.size() - 1; i >= 0; i--) {
            Mark mark = headers.get(i);
            List<Integer> places = places(rows, mark);
            if (!places.isEmpty()) {
                int from = places.stream()
                        .filter(at -> Wording.of(mark.title()).isIn(above(rows, at)))
                        .findFirst()
                        .orElse(places.get(Math.min(places.size(), Math.max(1, mark.nth())) - 1));
                int to = from + Math.max(1, mark.rows());
                return Optional.of(Frame.of(rows.subList(0, Math.min(rows.size(), to + ROWS_BELOW)), from, to));
            }
        }
        return Optional.empty();
    }

    /** The rows in which the title of a header stands. */
    public static List<Row> above(List<Row> rows, int header) {
        return rows.subList(Math.max(0, header - TITLE_ROWS), header);
    }

    /** The indexes at which the best fitting headers begin. The search ends at a complete one, unless the mark wants another. */
    public static List<Integer> places(List<Row> rows, Mark mark) {
        int height = Math.max(1, mark.rows());
        Set<String> wanted = keys(mark.names());
        List<Integer> best = new ArrayList<>();
        long most = (2L * wanted.size() + 2) / 3;
        for (int at = 0; at + height <= rows.size(); at++) {
            long count = keys(Frame.of(rows, at, at + height).names()).stream()
                    .filter(wanted::contains)
                    .count();
            if (count > most) {
                best.clear();
                most = count;
            }
            if (count == most) {
                best.add(at);
            }
            if (count == wanted.size() && mark.nth() <= 1 && mark.title().isEmpty()) {
                break;
            }
        }
        return best;
    }

    /** Only dates may change. With any numbers, a row of data could pass as a line of the header. */
    static Set<String> keys(List<String> names) {
        return names.stream()
                .filter(name -> !name.isEmpty())
                .map(name -> HeaderKey.of(DATED.matcher(name).matches() ? Wording.general(name) : name))
                .collect(Collectors.toSet());
    }

    /** The frame of a table without a header. It begins where a mark says, or else where the guessed frame does. */
    public static Frame without(Frame guessed, List<Mark> marks) {
        List<Row> rows = guessed.rows();
        Frame usual = Frame.of(rows, guessed.titles().size(), guessed.titles().size());
        FieldNames names = FieldNames.of(usual);
        List<BodyLine> lines = BodyLine.of(rows);
        long first = usual.bodyLine();
        for (Mark mark : marks) {
            Optional<Long> found = lines.stream()
                    .filter(BodyLine.test(mark.like().orElse(LinePattern.ANY), names))
                    .map(BodyLine::number)
                    .findFirst();
            if (found.isPresent() && mark.mark() == Mark.Kind.ROWS_AFTER) {
                first = found.get() + (mark.like().isPresent() ? 1 : 0);
                break;
            }
            if (found.isPresent() && (mark.mark() == Mark.Kind.GROUP || mark.mark() == Mark.Kind.DATA)) {
                first = Math.min(first, found.get());
            }
        }
        int from = Frame.before(rows, first);
        return from < rows.size() ? Frame.of(rows, from, from) : usual;
    }
}
