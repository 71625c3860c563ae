package io.landfall.format.csv;

import io.landfall.contract.reading.Syntax;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A line such as {@code ----+----} that shows the columns of a printed table. */
public final class Ruler {
    private static final String CROSSINGS = "+┼┬╪╤╬╦";
    private static final String BARS = "|│║";

    /** Older programs print these in place of bars. */
    private static final String OTHER_BARS = "!:¦";

    private static final Pattern PLAIN = Pattern.compile(" *+[-=_─═][-=_─═|!:¦]{10,20000}+ *+");
    private static final Pattern LINE = Pattern.compile(" *+[-=+|─-╬]{5,20000}+ *+");

    /** Programs often print a value on the border, or just beyond it. */
    private static final int MAX_OVERHANG = 2;

    private Ruler() {}

    /** The syntax of the first ruler with the most columns. If no ruler has crossings, the bars of a line below one serve. */
    public static Optional<Syntax> find(List<String> lines) {
        return widest(lines.stream().filter(LINE.asMatchPredicate()).map(line -> syntax(line, CROSSINGS, List.of())))
                .or(() -> widest(IntStream.range(1, lines.size())
                        .filter(at -> PLAIN.matcher(lines.get(at - 1)).matches())
                        .boxed()
                        .flatMap(at -> (BARS + OTHER_BARS)
                                .chars()
                                .mapToObj(Character::toString)
                                .map(bar -> syntax(lines.get(at), bar, BARS.contains(bar) ? List.of() : List.of(bar)))
                                .filter(syntax -> syntax.cuts().size() > 1))));
    }

    private static Optional<Syntax> widest(Stream<Syntax> candidates) {
        return candidates
                .filter(syntax -> !syntax.cuts().isEmpty())
                .max(Comparator.comparingInt(syntax -> syntax.cuts().size()));
    }

    /** The colon of a time is no bar. */
    private static Syntax syntax(String line, String signs, List<String> otherBar) {
        List<Integer> cuts = IntStream.range(
                        line.indexOf(line.strip()) + 1, line.stripTrailing().length() - 1)
                .filter(at -> signs.indexOf(line.charAt(at)) >= 0
                        && line.charAt(at - 1) != line.charAt(at)
                        && !(Character.isDigit(line.charAt(at - 1)) && Character.isDigit(line.charAt(at + 1))))
                .boxed()
                .toList();
        return new Syntax(Syntax.Kind.RULED, "", cuts, "", otherBar);
    }

    /** A word on a border belongs to the side that has most of it. A line with a word right across a border stays one cell. */
    static List<String> cells(String written, Syntax syntax) {
        List<Integer> cuts = syntax.cuts();
        if (LINE.matcher(written).matches()) {
            return List.of("-".repeat(written.length()));
        }
        String line = withoutBars(written, cuts, BARS + String.join("", syntax.names()));
        List<String> cells = new ArrayList<>();
        int from = 0;
        for (int cut : cuts) {
            int to = Math.min(cut, line.length() - 1);
            int start = line.lastIndexOf(' ', to) + 1;
            int end = line.indexOf(' ', to);
            if (Math.min(to - start, end - to - 1) >= MAX_OVERHANG) {
                return List.of(line.strip());
            }
            to = Math.max(from, to - start < end - to - 1 ? start : end);
            cells.add(line.substring(from, to).strip());
            from = to;
        }
        cells.add(line.substring(from).strip());
        return Collections.unmodifiableList(cells);
    }

    /** It ends with a space. */
    private static String withoutBars(String written, List<Integer> cuts, String bars) {
        StringBuilder line = new StringBuilder(written).append(' ');
        Stream.concat(
                        cuts.stream(),
                        Stream.of(
                                written.indexOf(written.strip()),
                                written.stripTrailing().length() - 1))
                .filter(at -> at >= 0 && at < line.length() && bars.indexOf(line.charAt(at)) >= 0)
                .forEach(at -> line.setCharAt(at, ' '));
        return line.toString();
    }
}
