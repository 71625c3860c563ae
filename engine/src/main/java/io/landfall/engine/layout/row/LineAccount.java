package io.landfall.engine.layout.row;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.contract.reading.Lines;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.util.EnumMap;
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
    private List<String> groups = List.of();

    /** Leaves a record of the body out. */
    void skip(Row row, Kind kind) throws UnreadableFileException {
        count(row, kind);
        Map.Entry<Long, Long> run = skipped.floorEntry(row.line());
        skipped.put(
                run != null && run.getValue() == row.line() - 1 ? run.getKey() : Long.valueOf(row.line()), row.line());
        if (skipped.size() > MAX_RUNS) {
            throw new UnreadableFileException(
                    "too-many-remarks", Message.of("reading.many-remarks").with("max", MAX_RUNS));
        }
    }

    private void count(Row row, Kind kind) {
        add(new LeftOut(kind, 1, List.of(row.line())));
        examples.computeIfAbsent(kind, any -> kind == Kind.BLANK ? "" : Decisions.shown(String.join(" ", row.texts())));
    }

    public void add(LeftOut lines) {
        if (lines.count() > 0) {
            kinds.merge(
                    lines.kind(),
                    lines,
                    (one, other) -> new LeftOut(
                            one.kind(),
                            one.count() + other.count(),
                            Stream.concat(one.first().stream(), other.first().stream())
                                    .sorted()
                                    .limit(LeftOut.MAX_NAMED)
                                    .toList()));
        }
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
        return new LeftOut(
                kind,
                all.length,
                IntStream.of(all)
                        .limit(LeftOut.MAX_NAMED)
                        .asLongStream()
                        .boxed()
                        .toList());
    }

    private static LeftOut span(Kind kind, long from, long to) {
        return new LeftOut(
                kind,
                to - from,
                LongStream.range(from, to).limit(LeftOut.MAX_NAMED).boxed().toList());
    }

    /** Sets {@link Lines#groups()}. */
    public void groups(List<String> levels) {
        groups = levels;
    }

    public Lines lines(Frame frame) {
        return new Lines(
                frame.header().isEmpty() ? 0 : frame.firstLine(),
                frame.header().size(),
                frame.bodyLine(),
                SkippedLines.notation(skipped),
                List.copyOf(kinds.values()),
                groups);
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
