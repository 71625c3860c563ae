package io.landfall.reading.row;

import io.landfall.contract.reading.LeftOut.Kind;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what stands between the pages of a printed table. One word proves nothing, since an item may be called "Sheet 3". So the lines
 * between two rows are a page break only if they show two signs of one, or count the pages.
 */
public final class PageBreaks {
    /** The first page ends within so many records. */
    private static final int FIRST_PAGE = 200;

    private static final int MAX_BREAK = 40;
    private static final int MAX_LENGTH = 400;
    private static final int MAX_LINES = 200_000;
    private static final Pattern NUMBER = Pattern.compile(
            "(?iu)(?<!\\p{L})(?:" + String.join("|", new TreeSet<>(Vocabulary.of(Meaning.PAGE)))
                    + ")[.:]?\\s*(?:№|no\\.?)?\\s*\\d{1,4}(?<count>\\s*(?:/|of|из|von)\\s*\\d{1,4})?(?![\\d.,])|^[-–] \\d{1,4} [-–]$");

    private final RowShape shape;
    private final List<Integer> stamps;
    private final Set<String> headers;
    private final Set<String> titles;
    private final List<List<Seen>> runs = new ArrayList<>();
    private final List<Seen> run = new ArrayList<>();
    private int held;

    private enum Role {
        COUNTED_PAGE,
        PAGE,
        CARRIED,
        HEADER,
        TITLE,
        RULE,
        TOTAL,
        TEXT,
        DATA
    }

    private record Seen(Row row, Role role, Row written) {}

    /** A line that is no row. */
    public record Found(Row row, Kind kind) {}

    private PageBreaks(Frame frame, RowShape shape, List<Integer> stamps) {
        this.shape = shape;
        this.stamps = stamps;
        this.headers = Stream.concat(frame.header().stream(), frame.units().stream())
                .map(row -> HeaderKey.of(text(without(stamps, row))))
                .collect(Collectors.toSet());
        this.titles = frame.titles().stream()
                .map(row -> Vocabulary.wordsOf(text(without(stamps, row))))
                .collect(Collectors.toSet());
    }

    /** The lines in their order; none if the table has no pages. */
    public static List<Found> find(Grid body, Frame frame, RowShape shape) throws IOException {
        if (!shape.hasTypes() || shape.used() < 2) {
            return List.of();
        }
        List<Row> first = body.first(FIRST_PAGE, MAX_LINES);
        if (first.stream().allMatch(shape::hasValue)) {
            return List.of();
        }
        PageBreaks pages = new PageBreaks(frame, shape, stamps(first, frame));
        long[] seen = {0};
        body.read(row -> {
            pages.take(row);
            return pages.held < MAX_LINES && (++seen[0] < FIRST_PAGE || pages.held > 0);
        });
        if (pages.held == 0) {
            return List.of();
        }
        pages.runs.add(pages.run);
        return pages.found();
    }

    /** The fields that someone has filled down with one text, across the page breaks too. */
    private static List<Integer> stamps(List<Row> lines, Frame frame) {
        return IntStream.range(0, frame.names().size())
                .filter(field -> {
                    List<String> texts = lines.stream()
                            .filter(row -> row.extent() > 0)
                            .map(row -> row.text(field))
                            .filter(text ->
                                    text.isEmpty() || !text.equals(frame.names().get(field)))
                            .distinct()
                            .limit(2)
                            .toList();
                    return texts.size() == 1 && !texts.get(0).isEmpty();
                })
                .boxed()
                .toList();
    }

    private static Row without(List<Integer> fields, Row row) {
        if (fields.isEmpty()) {
            return row;
        }
        List<String> cells = IntStream.range(0, row.size())
                .mapToObj(field -> fields.contains(field) ? "" : row.cells().get(field))
                .toList();
        return new Row(row.line(), cells, row.misquoted(), row.ended());
    }

    public static boolean hasPageNumber(String line) {
        return line.length() <= MAX_LENGTH && NUMBER.matcher(line.strip()).find();
    }

    private static String text(Row row) {
        return String.join(" ", row.texts());
    }

    private void take(Row written) {
        Row row = without(stamps, written);
        Role role = role(row);
        if (role != Role.DATA) {
            if (run.size() < MAX_BREAK) {
                run.add(new Seen(row, role, written));
            }
            return;
        }
        boolean isBreak = !run.isEmpty() && isBreak();
        // The first page may begin with a sum that is brought forward.
        if (isBreak || runs.isEmpty()) {
            runs.add(List.copyOf(run));
            held += isBreak ? run.size() : 0;
        }
        run.clear();
    }

    private Role role(Row row) {
        if (row.misquoted()
                || (row.filled() >= shape.used() - stamps.size()
                        && shape.used() - stamps.size() > 3
                        && shape.hasValue(row)
                        && !UnitRows.isNumbering(row))
                || row.length() > MAX_LENGTH) {
            return Role.DATA;
        }
        if (row.filled() == 0 || Remarks.isSeparator(row)) {
            return Role.RULE;
        }
        String text = text(row);
        RowShape.Fit fit = shape.fit(row);
        if (headers.contains(HeaderKey.of(text))) {
            return Role.HEADER;
        }
        if (isCarried(row, text)) {
            return Role.CARRIED;
        }
        // The number of a page may stand in a column of numbers.
        if (fit.isData()
                && !shape.numbers(row).isEmpty()
                && !(titles.contains(Vocabulary.wordsOf(text)) && hasPageNumber(text))
                && !NUMBER.matcher(text).matches()) {
            return Remarks.labelField(row) >= 0 ? Role.TOTAL : Role.DATA;
        }
        Matcher page = NUMBER.matcher(text);
        if (page.find()) {
            return ofPageNumber(row, page.group("count") != null && page.end() == text.length());
        }
        if (Vocabulary.starts(Meaning.CONTINUED, text) && fit.good() == 0) {
            return Role.PAGE;
        }
        if (text.chars().anyMatch(Character::isLetter) && titles.contains(Vocabulary.wordsOf(text))) {
            return Role.TITLE;
        }
        // A line of aligned text that does not keep to its columns is a damaged row.
        return fit.good() > 0
                        || (Character.isDigit(text.charAt(0)) && Character.isDigit(text.charAt(text.length() - 1)))
                ? Role.DATA
                : Role.TEXT;
    }

    /** In a column of texts, beside other cells, it may name an item. */
    private Role ofPageNumber(Row row, boolean isCounted) {
        boolean isMisplaced = IntStream.range(0, shape.width())
                .anyMatch(field -> shape.kinds().get(field) != CellKind.TEXT && hasPageNumber(row.text(field)));
        if (isMisplaced || (isCounted && row.filled() == 1)) {
            return Role.COUNTED_PAGE;
        }
        return shape.fit(row).good() > 0
                        && !NUMBER.matcher(text(row)).matches()
                        && !titles.contains(Vocabulary.wordsOf(text(row)))
                ? Role.DATA
                : Role.PAGE;
    }

    /** Whether a line has only the usual words for a carried sum. The name of a service may begin with one of them. */
    private static boolean isPlainCarry(Seen seen) {
        String words = Vocabulary.wordsOf(text(seen.row()));
        return seen.role() == Role.CARRIED
                && (Remarks.labelField(seen.row()) >= 0
                        || hasPageNumber(text(seen.row()))
                        || Vocabulary.of(Meaning.CARRIED).stream()
                                .anyMatch(phrase ->
                                        phrase.equals(words) || (phrase.contains(" ") && words.contains(phrase))));
    }

    /** Whether another line of a page break has the same numbers. */
    private boolean hasTwin(Seen seen, List<Seen> lines) {
        return lines.stream()
                .anyMatch(other -> other.row().line() != seen.row().line()
                        && (other.role() == Role.CARRIED || other.role() == Role.TOTAL)
                        && shape.numbers(other.row()).equals(shape.numbers(seen.row())));
    }

    /** In several languages the word also names a transfer, which has a date. */
    private boolean isCarried(Row row, String text) {
        if (!Vocabulary.occursIn(Meaning.CARRIED, text)) {
            return false;
        }
        List<CellKind> kinds = row.texts().stream().map(CellKind::of).toList();
        boolean isIdentified = shape.kinds().contains(CellKind.TIME)
                ? kinds.contains(CellKind.TIME)
                : CellKind.of(row, 0) == CellKind.NUMBER;
        String words = Vocabulary.wordsOf(text);
        return Collections.frequency(kinds, CellKind.TEXT) == 1
                && (!isIdentified
                        || (words.contains(" ")
                                && Vocabulary.of(Meaning.BALANCE).contains(words)));
    }

    private boolean isBreak() {
        Set<Role> signs = run.stream()
                .map(Seen::role)
                .filter(role -> role.compareTo(Role.TITLE) <= 0)
                .collect(Collectors.toCollection(HashSet::new));
        if (run.stream()
                .anyMatch(seen ->
                        seen.row().size() > 0 && seen.row().cells().get(0).startsWith("\f"))) {
            signs.add(Role.PAGE);
        }

        return signs.contains(Role.COUNTED_PAGE)
                || run.stream().anyMatch(seen -> isPlainCarry(seen) && hasTwin(seen, run))
                || (signs.size() > 1 && (signs.contains(Role.PAGE) || signs.contains(Role.CARRIED)));
    }

    private List<Found> found() {
        Map<String, Long> uses = runs.stream()
                .flatMap(lines -> lines.stream().map(seen -> text(seen.row())).distinct())
                .collect(Collectors.groupingBy(text -> text, Collectors.counting()));
        List<Found> found = new ArrayList<>();
        for (List<Seen> lines : runs) {
            IntSummaryStatistics signs = IntStream.range(0, lines.size())
                    .filter(at -> lines.get(at).role().compareTo(Role.TITLE) <= 0)
                    .summaryStatistics();
            for (int at = 0; at <= signs.getMax(); at++) {
                Seen seen = lines.get(at);
                // A text at either end may belong to a row, or name a group.
                boolean isOfPage = at >= signs.getMin()
                        || (uses.getOrDefault(text(seen.row()), 0L) > 1 && !Remarks.couldBeData(seen.row(), shape));
                if (isOfPage
                        && seen.role() != Role.TOTAL
                        && (seen.role() != Role.CARRIED || isPlainCarry(seen) || hasTwin(seen, lines))) {
                    found.add(new Found(seen.written(), kind(seen)));
                }
            }
        }
        return found;
    }

    private static Kind kind(Seen seen) {
        return switch (seen.role()) {
            case HEADER, TITLE -> Kind.REPEATED_HEADER;
            case CARRIED, TOTAL -> Kind.SUBTOTAL;
            case RULE -> seen.row().filled() == 0 ? Kind.BLANK : Kind.SEPARATOR;
            case COUNTED_PAGE, PAGE, TEXT, DATA -> Kind.FOOTER;
        };
    }
}
