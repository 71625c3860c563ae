package io.landfall.reading.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.FormRows;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.LineAccount;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.sum.Figures;
import io.landfall.reading.sum.RowSums;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The records below a header, read in one pass: the lines with their signs and figures. Blank lines, rules and repeated headers need no
 * weighing, and go straight into the account. Only the first, the last and labelled records are held; others are {@linkplain #fetch fetched}.
 */
final class Body {
    static final int LAST_ROWS = 16;

    /** So many labelled records are held, to save a pass. */
    private static final int MAX_HELD = 20_000;

    /** A table that has so many times more lines than fit, and all of them unusual, is folded whatever they are. */
    private static final int MAX_UNUSUAL = 3;

    final Frame frame;
    final RowShape shape;
    final List<Line> lines = new ArrayList<>();
    final Figures figures;
    final LineAccount account = new LineAccount();

    private final Grid grid;
    private final Function<Row, Optional<Role>> given;
    private final CellSigns signs;
    private final FormRows form;
    private final int time;
    private final Set<List<String>> repeatable = new HashSet<>();
    private final Set<String> lastWords = new HashSet<>();

    /** Whether the fields have names, though no header is above them. A line among the rows may then have these names. */
    private final boolean isNamedElsewhere;

    /** The fields whose header has a cell that is no text, such as a year. */
    private final BitSet typedNames = new BitSet();

    private final Map<Long, Row> rows = new HashMap<>();
    private final Deque<Row> last = new ArrayDeque<>();
    private Optional<Row> previous = Optional.empty();
    private boolean isAfterRule;
    private boolean isAtStart = true;

    /** Takes the roles that are given to some records. */
    Body(Grid grid, Frame frame, RowShape shape, Function<Row, Optional<Role>> given) throws IOException {
        this.grid = grid;
        this.frame = frame;
        this.shape = shape;
        this.given = given;
        this.figures = new Figures(shape.kinds());
        this.signs = new CellSigns(frame, shape, figures.columns());
        this.form = new FormRows(frame, shape);
        this.time = shape.kinds().indexOf(CellKind.TIME);
        Row named = new Row(0, frame.names());
        this.isNamedElsewhere = frame.header().isEmpty() && named.filled() > 1;
        Stream.of(frame.titles(), isNamedElsewhere ? List.of(named) : frame.header(), frame.units())
                .flatMap(List::stream)
                .filter(row -> row.filled() > 0
                        && !(shape.hasValue(row) && frame.titles().contains(row)))
                .forEach(row -> {
                    repeatable.add(keys(row));
                    row.texts().forEach(text -> lastWords.add(text.toLowerCase(Locale.ROOT)));
                });
        for (Row names : frame.header()) {
            IntStream.range(0, names.size())
                    .filter(field -> !names.type(field).isWritten())
                    .forEach(typedNames::set);
        }
        grid.read(row -> {
            take(row);
            previous = Optional.of(row);
            return true;
        });
        last.forEach(row -> rows.put(row.line(), row));
    }

    static List<String> keys(Row row) {
        return row.cells().subList(0, row.extent()).stream().map(HeaderKey::of).toList();
    }

    private void take(Row row) throws UnreadableFileException {
        Optional<Role> role = given.apply(row);
        boolean isBlank = row.extent() == 0 || form.isSpare(row, previous);
        boolean isEmptyValue =
                shape.width() == 1 && !row.isOfSheet() && row.cells().equals(List.of(""));
        if (role.isEmpty() && isBlank && (row.misquoted() || isEmptyValue)) {
            add(row).fix(Role.ROW);
        } else if (role.isPresent() && row.extent() > 0 && (!isBlank || role.get() != Role.NOTE)) {
            add(row).fix(role.get());
        } else if (isBlank || (Remarks.isSeparator(row) && (shape.width() > 1 || lines.isEmpty()))) {
            account.skip(row, isBlank ? Kind.BLANK : Kind.SEPARATOR);
            isAfterRule = true;
        } else if (isRepeatedHeader(row)) {
            account.skip(row, Kind.REPEATED_HEADER);
            for (int at = lines.size() - 1;
                    at >= 0 && !isAtStart && lines.get(at).has(Sign.NO_VALUES);
                    at--) {
                lines.get(at).set(Sign.ABOVE_HEADER, lines.get(at).hasAny(Sign.SHORT, Sign.COLON, Sign.LONE_OF_MANY));
            }
            isAtStart = true;
        } else {
            Line line = add(row);
            if ((line.has(Sign.LACKS_NAMES) || (time >= 0 && row.isBlank(time))) && Remarks.isBalance(row)) {
                line.fix(Role.NOTE);
            }
        }
    }

    private boolean isRepeatedHeader(Row row) throws UnreadableFileException {
        int end = row.extent() - 1;
        if (!row.type(end).isWritten() && !typedNames.get(end)) {
            return false;
        }
        String word = isNamedElsewhere ? HeaderKey.tidy(row.text(end)) : row.text(end);
        if (!lastWords.contains(word.toLowerCase(Locale.ROOT)) || (shape.width() == 1 && !shape.hasTypes())) {
            return false;
        }
        List<String> keys = keys(row);
        if (!repeatable.contains(keys)
                && shape.fit(row).isWords()
                && frame.header().size() == 1
                && Set.copyOf(keys).equals(Set.copyOf(keys(frame.header().get(0))))) {
            throw new UnreadableFileException(
                    "columns-change", Message.of("reading.columns-change").with("line", row.line()));
        }
        return repeatable.contains(keys);
    }

    private Line add(Row row) {
        if (lines.size() > figures.limit() && mayFold(lines.size() - 1) && mayFold(lines.size() - 2)) {
            figures.foldLast();
            lines.remove(lines.size() - 1);
            lines.get(lines.size() - 1).fix(Role.ROW);
        }
        Line line = new Line(lines.size(), row.line());
        boolean isGap = previous.filter(above -> above.line() + 1 < row.line() && Frame.lineAfter(above) < row.line())
                .isPresent();
        line.set(Sign.AFTER_GAP, (isAfterRule || isGap) && !isAtStart);
        line.set(Sign.AT_START, isAtStart);
        isAfterRule = false;
        isAtStart = false;
        figures.add(signs.read(row, line), time < 0 ? 0 : row.text(time).hashCode());
        figures.setSideOfLast(signs.side(row));
        figures.setPurposeOfLast(signs.purpose(row));
        lines.add(line);
        if (lines.size() <= frame.below().size() || (line.isLabelled() && rows.size() < MAX_HELD)) {
            rows.put(row.line(), row);
        }
        if (last.size() == LAST_ROWS) {
            last.removeFirst();
        }
        last.add(row);
        return line;
    }

    private boolean mayFold(int index) {
        Line line = lines.get(index);
        return line.isRow()
                && (line.isUsual()
                        || (line.has(Sign.FULL) && !line.isLabelled())
                        || index > MAX_UNUSUAL * figures.limit());
    }

    /** Makes the records of some lines available, by one more pass if they are not held. */
    void fetch(Collection<Line> some) throws IOException {
        TreeSet<Long> wanted = new TreeSet<>();
        some.stream().filter(line -> !rows.containsKey(line.number)).forEach(line -> wanted.add(line.number));
        if (!wanted.isEmpty()) {
            grid.read(row -> {
                if (wanted.remove(row.line())) {
                    rows.put(row.line(), row);
                }
                return !wanted.isEmpty();
            });
        }
    }

    /** The record of a line that is one of the first or the last, or was fetched. */
    Row row(Line line) {
        return Objects.requireNonNull(rows.get(line.number));
    }

    boolean holds(Line line) {
        return rows.containsKey(line.number);
    }

    /** The first text of such a line. */
    String label(Line line) {
        return row(line).texts().stream().findFirst().orElse("");
    }

    /** The texts of such a line that are neither numbers nor times. */
    Stream<String> words(Line line) {
        return wordsOf(row(line));
    }

    static Stream<String> wordsOf(Row row) {
        return IntStream.range(0, row.size())
                .filter(field -> CellKind.of(row, field) == CellKind.TEXT)
                .mapToObj(row::text);
    }

    List<Line> where(Predicate<Line> test) {
        return lines.stream().filter(test).toList();
    }

    long count(Sign sign) {
        return lines.stream().filter(line -> line.has(sign)).count();
    }

    boolean hasAmount(Line line) {
        return figures.hasAmount(line.index);
    }

    /** The first few of some lines with their labels, for a message. */
    Message named(List<Line> some) throws IOException {
        List<Line> first = some.stream().limit(LeftOut.MAX_NAMED).toList();
        fetch(first);
        return Phrases.some(
                first.stream()
                        .map(line -> line.number + " (" + Decisions.shown(label(line)) + ")")
                        .toList(),
                some.size());
    }

    /** The sums of the rows as the lines stand now. Groups may also begin at some further lines. */
    RowSums rowSums(Set<Integer> edges) {
        return new RowSums(figures, index -> lines.get(index).isRow(), index -> {
            Line line = lines.get(index);
            return edges.contains(index)
                    || line.hasAny(Sign.AFTER_GAP, Sign.AT_START)
                    || (index > 0 && line.depth < lines.get(index - 1).depth);
        });
    }
}
