package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.record.Row;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.SpannedNames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Matches the names in a file with a contract's columns: as declared, then normalised, then by aliases. Equal names are
 * matched in their order.
 */
public final class ColumnNames {
    private static final int MAX_HEIGHT = 6;

    /** Rows that are searched below a header with most of the names. */
    private static final int LOOK_AHEAD = 20;

    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*)(?:[.,]\\d{1,3})?");

    private final DatasetContract contract;
    private final UnaryOperator<String> renaming;
    private final Map<String, List<Integer>> declared = new HashMap<>();
    private final Map<String, List<Integer>> normalised = new HashMap<>();
    private final Map<String, List<Integer>> aliases = new HashMap<>();
    private final Map<String, List<Integer>> patterns = new HashMap<>();
    private final List<Integer> inFile;
    private final int longestKey;

    public ColumnNames(DatasetContract contract) {
        this.contract = contract;
        this.renaming = contract.csv().header().renaming();
        List<Column> columns = contract.columns();
        this.inFile = IntStream.range(0, columns.size())
                .filter(index -> contract.reading().hasField(columns.get(index)))
                .boxed()
                .sorted(Comparator.comparingInt(index -> columns.get(index).position()))
                .toList();
        for (int index : inFile) {
            Column column = columns.get(index);
            add(declared, HeaderKey.tidy(column.source()), index);
            add(normalised, key(column.source()), index);
            contract.reading()
                    .aliasesOf(column)
                    .forEach(alias -> add(DatedHeader.isPattern(alias) ? patterns : aliases, key(alias), index));
            column.unit().ifPresent(unit -> add(aliases, HeaderKey.of(column.source() + unit), index));
        }
        this.longestKey = Stream.concat(normalised.keySet().stream(), aliases.keySet().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    /** The depths 1.5, 15 and -15 differ only in punctuation. */
    private String key(String name) {
        return contract.grows() && NUMBER.matcher(name).matches() ? name.replace(',', '.') : HeaderKey.of(name);
    }

    private static void add(Map<String, List<Integer>> names, String name, int column) {
        names.computeIfAbsent(name, any -> new ArrayList<>()).add(column);
    }

    /** The columns that files have, by their indexes. */
    public List<Integer> inFile() {
        return inFile;
    }

    /** For each name the index of its column, or -1. */
    public int[] match(List<String> header) {
        List<String> names = header.stream().map(renaming).toList();
        List<String> keys = names.stream().map(this::key).toList();
        int[] columnOfField = new int[names.size()];
        Arrays.fill(columnOfField, -1);
        BitSet taken = new BitSet();
        assign(names, declared, columnOfField, taken);
        assign(keys, normalised, columnOfField, taken);
        assign(keys, aliases, columnOfField, taken);
        if (!patterns.isEmpty()) {
            List<String> dated = new ArrayList<>(Collections.nCopies(names.size(), ""));
            DatedHeader.among(names).forEach((field, name) -> dated.set(field, key(name.alias())));
            assign(dated, patterns, columnOfField, taken);
        }
        return columnOfField;
    }

    private static void assign(
            List<String> names, Map<String, List<Integer>> known, int[] columnOfField, BitSet taken) {
        Map<String, Iterator<Integer>> next = new HashMap<>();
        for (int field = 0; field < columnOfField.length; field++) {
            Iterator<Integer> columns = next.computeIfAbsent(
                    names.get(field),
                    name -> known.getOrDefault(name, List.of()).iterator());
            while (columnOfField[field] < 0 && columns.hasNext()) {
                int column = columns.next();
                if (!taken.get(column)) {
                    taken.set(column);
                    columnOfField[field] = column;
                }
            }
        }
    }

    /**
     * Like {@link #match}, and columns that are left take the fields at their declared positions.
     *
     * @param positionsFirst whether a position beats a name
     */
    public int[] matchWithPositions(List<String> header, boolean positionsFirst) {
        int[] columnOfField = match(header);
        BitSet taken = new BitSet();
        for (int field = 0; field < columnOfField.length; field++) {
            int column = columnOfField[field];
            if (column >= 0 && positionsFirst && contract.columns().get(column).position() > 0) {
                columnOfField[field] = -1;
            } else if (column >= 0) {
                taken.set(column);
            }
        }
        for (int index : inFile) {
            int field = contract.columns().get(index).position() - 1;
            if (!taken.get(index)
                    && field >= 0
                    && field < columnOfField.length
                    && (positionsFirst || columnOfField[field] < 0)) {
                columnOfField[field] = index;
            }
        }
        return columnOfField;
    }

    /** How many of the names are those of columns. */
    public int count(List<String> header) {
        return (int) IntStream.of(match(header)).filter(column -> column >= 0).count();
    }

    boolean isDeclared(String name, Column column) {
        return renaming.apply(name).equals(HeaderKey.tidy(column.source()))
                || contract.reading().aliasesOf(column).contains(name)
                || (contract.reading().aliasesOf(column).stream().anyMatch(DatedHeader::isPattern)
                        && !DatedHeader.among(List.of(name)).isEmpty());
    }

    /** Removes the group's name from a stacked header, if the rest is unique and only the rest matches a column. */
    public Frame withoutGroups(Frame frame) {
        if (frame.header().size() < 2) {
            return frame;
        }
        List<String> own = frame.ownNames();
        int[] byOwn = match(own);
        if (IntStream.of(byOwn).allMatch(column -> column < 0)) {
            return frame;
        }
        int[] byJoined = match(frame.names());
        Set<Integer> taken = IntStream.of(byJoined).boxed().collect(Collectors.toSet());

        return frame.withNames(IntStream.range(0, own.size())
                .mapToObj(field -> byJoined[field] < 0
                                && !taken.contains(byOwn[field])
                                && !own.get(field).isEmpty()
                        ? own.get(field)
                        : frame.names().get(field))
                .toList());
    }

    /** Adds the {@link SpannedNames} that columns have. Contracts that know such a field by its position keep it unnamed. */
    public Frame withSpannedNames(Frame frame) {
        if (frame.header().size() < 2 || !frame.names().contains("")) {
            return frame;
        }
        return frame.withNames(IntStream.range(0, frame.names().size())
                .mapToObj(field -> field > 0
                                && frame.names().get(field).isEmpty()
                                && mayBeGroup(frame.header().get(0).text(field - 1))
                        ? known(SpannedNames.of(frame, field))
                        : frame.names().get(field))
                .toList());
    }

    private boolean mayBeGroup(String text) {
        String key = key(text);
        return !key.isEmpty() && normalised.keySet().stream().anyMatch(name -> name.startsWith(key));
    }

    private String known(String name) {
        return count(List.of(name)) > 0 ? name : "";
    }

    /** The names below a new level of groups may repeat, and so match more columns alone. A column that spans all levels shows the whole header. */
    private Frame withUpperRows(Frame lower, List<Row> head, int top, int bottom) {
        int[] known = match(lower.names());
        Set<Integer> taken = IntStream.of(known).boxed().collect(Collectors.toSet());
        for (int from = top - 1; from >= Math.max(0, bottom - MAX_HEIGHT); from--) {
            Frame taller = withoutGroups(Frame.of(head, from, bottom));
            if (head.get(from).filled() > 1
                    && IntStream.of(match(taller.names())).anyMatch(column -> column >= 0 && !taken.contains(column))) {
                return taller;
            }
        }
        return lower;
    }

    /** One cell that is longer than any name, as each line is under a wrong delimiter. */
    private boolean isUnsplit(Row row) {
        return row.size() == 1
                && key(renaming.apply(HeaderKey.tidy(row.text(0)))).length() > longestKey;
    }

    /** The header with the most names of columns; the first and lowest of equals. Empty if no row has any. */
    public Optional<Frame> findHeader(List<Row> head) {
        Optional<Frame> best = Optional.empty();
        int most = 0;
        int end = head.size();
        int top = 0;
        int bottom = 0;
        for (int to = 1; to <= end && most < inFile.size(); to++) {
            int tooNarrow = isUnsplit(head.get(to - 1)) ? 1 : 0;
            for (int from = to - 1;
                    from >= Math.max(0, to - MAX_HEIGHT)
                            && Math.max(head.get(from).size(), head.get(to - 1).size()) > Math.max(most, tooNarrow);
                    from--) {
                Frame frame = withSpannedNames(withoutGroups(Frame.of(head, from, to)));
                int count = count(frame.names());
                if (count > most) {
                    best = Optional.of(frame);
                    most = count;
                    top = from;
                    bottom = to;
                    end = 2 * most > inFile.size() ? Math.min(end, to + LOOK_AHEAD) : end;
                }
            }
        }
        if (best.isPresent() && most < inFile.size() && contract.grows()) {
            best = Optional.of(withUpperRows(best.get(), head, top, bottom));
        }
        return contract.reading().unpivot().isPresent() ? best.map(frame -> CrossTable.widened(frame, this)) : best;
    }
}
