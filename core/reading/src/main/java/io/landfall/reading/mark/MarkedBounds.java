package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.Grid;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks before the marked start or end leaves out lines that look like rows. A later file may have a stray gap, or only one of two
 * balances. The names of a mark are the labels that a person has seen beyond it, so these raise no question.
 */
public final class MarkedBounds {
    private static final int MAX_NAMES = 50;
    private static final int MAX_ENDS = 100;

    private final Grid body;
    private final Frame frame;
    private final RowShape shape;
    private final Decisions decisions;

    MarkedBounds(Grid body, Frame frame, Decisions decisions) {
        this.body = body;
        this.frame = frame;
        this.shape = frame.shape();
        this.decisions = decisions;
    }

    /** The names for a start, from the lines above it. */
    public static List<String> above(List<BodyLine> lines) {
        return lines.stream()
                .filter(MarkedBounds::hasValues)
                .limit(MAX_NAMES)
                .map(MarkedBounds::label)
                .distinct()
                .toList();
    }

    /** The names for an end at an index: of that line, and of those up to the next gap that no row shares. */
    public static List<String> below(List<BodyLine> lines, int end) {
        Set<String> ofRows = lines.stream().limit(end).map(MarkedBounds::label).collect(Collectors.toSet());
        BodyLine first = lines.get(end);
        return Stream.concat(
                        Stream.of(ofRows.contains(label(first)) ? whole(first) : label(first)),
                        lines.stream()
                                .skip(end + 1L)
                                .takeWhile(line -> !line.isAfterGap())
                                .map(MarkedBounds::label)
                                .filter(label -> Wording.hasLetters(label) && !ofRows.contains(label)))
                .distinct()
                .limit(MAX_NAMES)
                .toList();
    }

    private static boolean hasValues(BodyLine line) {
        return line.row().filled() > 1 || CellKind.of(line.row(), line.first()).isTyped();
    }

    /** Its first words in general, or else all of it. */
    private static String label(BodyLine line) {
        return line.row().texts().stream()
                .filter(text -> CellKind.of(text) == CellKind.TEXT)
                .map(Wording::general)
                .filter(Wording::hasLetters)
                .findFirst()
                .map(Decisions::shown)
                .orElseGet(() -> whole(line));
    }

    private static String whole(BodyLine line) {
        return Decisions.shown(String.join(" ", line.row().texts()));
    }

    private static boolean isKnown(BodyLine line, List<Mark> marks) {
        List<Wording> own = List.of(Wording.of(label(line)), Wording.of(whole(line)));
        return marks.stream()
                .flatMap(mark -> mark.names().stream())
                .anyMatch(name -> own.stream().anyMatch(Wording.of(name)::is));
    }

    private boolean isRow(BodyLine line) {
        return (shape.hasTypes() ? shape.fit(line.row()).isData() : line.row().filled() >= Math.min(2, shape.width()))
                && Remarks.labelField(line.row()) < 0;
    }

    private Predicate<BodyLine> test(List<Mark> marks) {
        return marks.stream()
                .flatMap(mark -> mark.like().stream())
                .map(like -> BodyLine.test(like, FieldNames.of(frame)))
                .reduce(line -> false, Predicate::or);
    }

    private static boolean haveWords(List<Mark> marks) {
        return marks.stream().flatMap(mark -> mark.like().stream()).allMatch(like -> Wording.hasLetters(like.label()));
    }

    private List<BodyLine> first(int count, Predicate<BodyLine> test) throws IOException {
        List<BodyLine> lines = new ArrayList<>();
        BodyLine.read(body, line -> {
            if (lines.size() < count && test.test(line)) {
                lines.add(line);
            }
        });
        return lines;
    }

    /**
     * The line of the marked start if the lines above it are rows after all, or else 0. Without a header they may be titles already; then
     * the file can only be refused.
     */
    long falseStart() throws IOException {
        List<Mark> marks = Mark.Kind.ROWS_AFTER.among(decisions.marks());
        if (marks.isEmpty()) {
            return 0;
        }
        List<BodyLine> titles = frame.header().isEmpty() ? BodyLine.of(frame.titles()) : List.of();
        Optional<BodyLine> found = Stream.concat(titles.stream().filter(test(marks)), first(1, test(marks)).stream())
                .findFirst();
        if (found.isEmpty()) {
            return 0;
        }
        BodyLine start = found.get();
        Optional<BodyLine> unknown = Stream.concat(titles.stream(), first(MAX_NAMES, MarkedBounds::hasValues).stream())
                .filter(line -> line.number() < start.number() && hasValues(line))
                .limit(MAX_NAMES)
                .filter(line -> isRow(line) && !isKnown(line, marks))
                .findFirst();
        if (unknown.isEmpty()) {
            return 0;
        }
        Predicate<BodyLine> isEnd = test(Mark.Kind.ROWS_BEFORE.among(decisions.marks()));
        Predicate<BodyLine> follower = isEnd.test(start) ? isEnd : this::isRow;
        boolean closes = first(1, line -> line.number() > start.number() && follower.test(line))
                .isEmpty();
        return (closes || start.has(LinePattern.Trait.NUMBERS) || !haveWords(marks))
                        && decisions
                                .decide(aboutStart(start, unknown.get(), closes), Decisions.LEAVE_OUT)
                                .equals(Decisions.KEEP)
                ? start.number()
                : 0;
    }

    private Question aboutStart(BodyLine start, BodyLine unknown, boolean closes) {
        List<String> labels = List.of(label(start), label(unknown));
        return LineQuestions.markedStart(
                start.number(), whole(start), whole(unknown), labels, closes, start.number() >= frame.bodyLine());
    }

    /** The lines below the start that fit the marked end, and are said to be none. */
    List<BodyLine> passed(long start) throws IOException {
        List<Mark> marks = Mark.Kind.ROWS_BEFORE.among(decisions.marks());
        if (marks.isEmpty()) {
            return List.of();
        }
        List<BodyLine> ends = first(MAX_ENDS, test(marks).and(line -> line.number() > start));
        LongSummaryStatistics rows = new LongSummaryStatistics();
        BodyLine.read(body, line -> {
            if (line.number() > start
                    && isRow(line)
                    && ((!ends.isEmpty() && line.number() < ends.get(0).number()) || !isKnown(line, marks))) {
                rows.accept(line.number());
            }
        });
        int at = 0;
        for (BodyLine end : ends) {
            boolean isDoubtful = rows.getMax() >= end.number()
                    && (rows.getMin() >= end.number() || !(haveWords(marks) || isKnown(end, marks)));
            if (!isDoubtful
                    || !decisions
                            .decide(
                                    LineQuestions.markedEnd(
                                            end.number(), end.row().text(end.first()), whole(end)),
                                    Decisions.LEAVE_OUT)
                            .equals(Decisions.KEEP)) {
                break;
            }
            at++;
        }
        return ends.subList(0, at);
    }

    /** Whether the end is marked by its words, so that no line with them is a row. */
    boolean isEndLabelled() {
        return haveWords(Mark.Kind.ROWS_BEFORE.among(decisions.marks()));
    }
}
