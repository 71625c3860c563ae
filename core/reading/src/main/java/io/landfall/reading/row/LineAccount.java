package io.landfall.reading.row;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.contract.reading.Lines;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Counts the lines that are left out, by kind. */
public final class LineAccount {
    /** Each run of skipped lines is listed in the ledger. */
    private static final int MAX_RUNS = 200_000;

    private final Map<Kind, LeftOut> kinds = new EnumMap<>(Kind.class);
    private final Map<Kind, String> examples = new EnumMap<>(Kind.class);
    private final NavigableMap<Long, Long> skipped = new TreeMap<>();
    private final NavigableMap<Long, Long> continued = new TreeMap<>();
    private LeftOut joined = new LeftOut(Kind.FOOTER, 0, List.of());
    private final Map<Kind, Set<Long>> sumsAndGroups = new EnumMap<>(Kind.class);
    private List<String> groups = List.of();
    private Map<String, String> headings = Map.of();

    /** Leaves a record of the body out. */
    public void skip(Row row, Kind kind) throws UnreadableFileException {
        example(row, kind);
        skip(row.line(), kind);
    }

    /** The same by its line. Its kind needs an {@link #example} to get a note. */
    public void skip(long line, Kind kind) throws UnreadableFileException {
        add(new LeftOut(kind, 1, List.of(line)));
        if (kind == Kind.SUBTOTAL || kind == Kind.TOTAL || kind == Kind.GROUP_HEADING) {
            sumsAndGroups.computeIfAbsent(kind, any -> new HashSet<>()).add(line);
        }
        extend(skipped, line);
    }

    /** Makes a record a part of the row above. The ledger counts it among the remarks. */
    public void join(Row row) throws UnreadableFileException {
        joined = both(joined, new LeftOut(Kind.FOOTER, 1, List.of(row.line())));
        extend(skipped, row.line());
        extend(continued, row.line());
    }

    private static void extend(NavigableMap<Long, Long> runs, long line) throws UnreadableFileException {
        Map.Entry<Long, Long> run = runs.floorEntry(line);
        Long end = runs.remove(line + 1);
        runs.put(run != null && run.getValue() == line - 1 ? run.getKey() : line, end == null ? line : end);
        if (runs.size() > MAX_RUNS) {
            throw new UnreadableFileException(
                    "too-many-remarks", Message.of("reading.many-remarks").with("max", MAX_RUNS));
        }
    }

    private void count(Row row, Kind kind) {
        add(new LeftOut(kind, 1, List.of(row.line())));
        example(row, kind);
    }

    /** Shows a record in the note on its kind, unless an earlier one is shown. */
    public void example(Row row, Kind kind) {
        examples.computeIfAbsent(kind, any -> kind == Kind.BLANK ? "" : Decisions.shown(String.join(" ", row.texts())));
    }

    public void add(LeftOut lines) {
        if (lines.count() > 0) {
            kinds.merge(lines.kind(), lines, LineAccount::both);
        }
    }

    private static LeftOut both(LeftOut one, LeftOut other) {
        return some(
                one.kind(),
                one.count() + other.count(),
                Stream.concat(one.first().stream(), other.first().stream()).sorted());
    }

    /**
     * Counts what is above the body.
     *
     * @param firstLine the lines before it were skipped as declared
     */
    public void above(Frame frame, long firstLine) {
        add(span(Kind.TITLE, 1, firstLine));
        long next = firstLine;
        for (Row row : Stream.of(frame.titles(), frame.header(), frame.units())
                .flatMap(List::stream)
                .toList()) {
            add(span(Kind.BLANK, next, row.line()));
            next = Frame.lineAfter(row);
        }
        add(span(Kind.BLANK, next, frame.bodyLine()));
        frame.titles().forEach(row -> count(row, row.filled() == 0 ? Kind.BLANK : Kind.TITLE));
        frame.units().forEach(row -> count(row, Kind.UNITS));
    }

    /** Counts lines, and keeps the first few. */
    public static LeftOut of(Kind kind, IntStream lines) {
        int[] all = lines.toArray();
        return some(kind, all.length, IntStream.of(all).asLongStream().boxed());
    }

    private static LeftOut span(Kind kind, long from, long to) {
        return some(kind, to - from, LongStream.range(from, to).boxed());
    }

    private static LeftOut some(Kind kind, long count, Stream<Long> lines) {
        return new LeftOut(kind, count, lines.limit(LeftOut.MAX_NAMED).toList());
    }

    public void groups(List<String> levels) {
        groups = levels;
    }

    public void headings(Map<String, String> names) {
        headings = names;
    }

    /** Whether a line is a total, a subtotal or the heading of a group, as the kind says. */
    public boolean has(long line, Kind kind) {
        return sumsAndGroups.getOrDefault(kind, Set.of()).contains(line);
    }

    public Lines lines(Frame frame) {
        Map<Kind, LeftOut> all = new EnumMap<>(kinds);
        if (joined.count() > 0) {
            all.merge(joined.kind(), joined, LineAccount::both);
        }
        return new Lines(
                frame.header().isEmpty() ? 0 : frame.firstLine(),
                frame.header().size(),
                frame.bodyLine(),
                SkippedLines.notation(skipped),
                List.copyOf(all.values()),
                groups,
                SkippedLines.notation(continued),
                headings);
    }

    /** A note for each kind, except those that the contract declares. */
    public List<Message> notes(Set<Kind> declared) {
        return kinds.values().stream()
                .filter(lines -> lines.kind() != Kind.TOTAL
                        && examples.containsKey(lines.kind())
                        && !declared.contains(lines.kind()))
                .map(lines -> {
                    String example = examples.getOrDefault(lines.kind(), "");
                    return Message.of("reading.left-out")
                            .with("count", lines.count())
                            .with("lines", Phrases.some(lines.first(), lines.count()))
                            .with("kind", called(lines.kind()))
                            .with(
                                    "example",
                                    example.isEmpty()
                                            ? Message.NONE
                                            : Message.of("reading.example").with("text", example));
                })
                .toList();
    }

    private static Message called(Kind kind) {
        return switch (kind) {
            case TITLE -> Message.of("reading.title");
            case BLANK -> Message.of("reading.blank");
            case SEPARATOR -> Message.of("reading.separator");
            case REPEATED_HEADER -> Message.of("reading.repeated-header");
            case UNITS -> Message.of("reading.units");
            case GROUP_HEADING -> Message.of("reading.heading");
            case SUBTOTAL, TOTAL -> Message.of("reading.subtotal");
            case FOOTER -> Message.of("reading.footer");
        };
    }
}
