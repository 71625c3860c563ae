package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What loggers write in the line above their header: the units, or the names that the header has placeholders for. */
public final class LineAbove {
    private static final Pattern CLOCK = Pattern.compile("(?i)[ymdhs]{1,4}([-:./ ][ymdhs]{1,4}){1,6}");
    private static final Pattern AROUND = Pattern.compile("^#? ?[\\[(]|^#|[])]$");

    /** The first fields show the kind of a line. */
    private static final int MAX_FIELDS = 40;

    private LineAbove() {}

    /** Whether most cells of a line are units, and those directly below are distinct names. */
    public static boolean hasUnits(Row upper, Row names) {
        int width = Math.min(MAX_FIELDS, names.extent());
        return Frame.lineAfter(upper) == names.line()
                && upper.size() == names.size()
                && units(upper) >= Math.max(2, (width + 1) / 2)
                && units(names) < units(upper)
                && 2 * units(names) <= width
                && IntStream.range(0, width)
                                .mapToObj(names::text)
                                .filter(name -> CellKind.of(name) == CellKind.TEXT)
                                .distinct()
                                .count()
                        == width;
    }

    private static long units(Row row) {
        return IntStream.range(0, Math.min(MAX_FIELDS, row.size()))
                .mapToObj(field -> bare(row.text(field)))
                .filter(text -> !text.isEmpty()
                        && (Vocabulary.isUnit(text) || CLOCK.matcher(text).matches()))
                .count();
    }

    /** Empty for a pattern of dates or times, which is a spelling. */
    static String unit(Row upper, int field) {
        String unit = HeaderKey.tidy(bare(upper.text(field)));
        return (CLOCK.matcher(unit).matches() && !Vocabulary.isUnit(unit)) || Vocabulary.isMissing(unit) ? "" : unit;
    }

    /** Whether a shorter line has a name for each of several placeholders, such as {@code (N/A)}, directly below it. */
    public static boolean hasNames(Row upper, Row lower) {
        if (upper.extent() >= lower.extent() || Frame.lineAfter(upper) != lower.line()) {
            return false;
        }
        int[] gaps = IntStream.range(0, upper.size())
                .filter(field -> isPlaceholder(lower.text(field)))
                .toArray();
        return gaps.length > 1 && IntStream.of(gaps).allMatch(field -> CellKind.of(upper, field) == CellKind.TEXT);
    }

    /** The names of the lower line, and those of the upper one for its placeholders. */
    static List<String> names(Row upper, Row lower) {
        return IntStream.range(0, lower.size())
                .mapToObj(field -> HeaderKey.tidy((isPlaceholder(lower.text(field)) ? upper : lower).text(field)))
                .toList();
    }

    private static boolean isPlaceholder(String text) {
        return !text.isEmpty() && Vocabulary.isMissing(bare(text));
    }

    private static String bare(String text) {
        return AROUND.matcher(text).replaceAll("").strip();
    }
}
