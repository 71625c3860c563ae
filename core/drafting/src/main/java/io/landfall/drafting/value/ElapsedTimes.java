package io.landfall.drafting.value;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.spelling.MinutesOrHours;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognises a stopwatch: values such as {@code 00:58} that rise from the first minute, in a table without other times or dates. */
public final class ElapsedTimes {
    private static final Pattern VALUE = Pattern.compile("([0-5]?\\d):([0-5]\\d)([.,]\\d{1,6})?");
    private static final Pattern SAYS_MINUTES =
            Pattern.compile("(?iuU)(?<![:\\w])(mm?:ss|min:s(ec)?|мм:сс|мин:с(ек)?)\\b");
    private static final Pattern SAYS_HOURS = Pattern.compile("(?iuU)\\b(hh?:mm|чч:мм|utc|gmt)\\b");
    private static final int LAST_HOUR = 23 * 60;
    private static final int AFTER_A_DAY = 24 * 60 + 1;

    private final Set<String> formats = new TreeSet<>();
    private int first = -1;
    private int last;
    private boolean fits = true;
    private boolean rises = true;
    private boolean isRound = true;
    private boolean isConfirmed;

    void add(String text) {
        if (!fits) {
            return;
        }
        Matcher value = VALUE.matcher(text);
        if (!value.matches()) {
            // After an hour, a stopwatch has three parts.
            fits = (last >= AFTER_A_DAY && text.contains(":")) || Vocabulary.isMissing(text);
            return;
        }
        int seconds = 60 * Integer.parseInt(value.group(1)) + Integer.parseInt(value.group(2));
        formats.add(MinutesOrHours.MINUTES + text.substring(value.end(2)).replaceAll("\\d", "S"));
        rises &= seconds >= last;
        isRound &= seconds % 5 == 0;
        first = first < 0 ? seconds : first;
        last = seconds;
    }

    /** Decides for the columns of a table. */
    public static void settle(Collection<ColumnProfile> columns, Decisions decisions) throws UnreadableFileException {
        for (ColumnProfile column : columns) {
            ElapsedTimes times = column.elapsed;
            if (times.fits && times.first >= 0) {
                boolean isAlone =
                        ColumnTypes.ofKind(columns, CellKind.TIME).stream().allMatch(column::equals);
                times.isConfirmed = times.areMinutes(column, isAlone, decisions);
            }
        }
    }

    private boolean areMinutes(ColumnProfile column, boolean isAlone, Decisions decisions)
            throws UnreadableFileException {
        String header = column.header + " " + column.unit;
        if (SAYS_MINUTES.matcher(header).find()) {
            return true;
        }
        if (!isAlone
                || !rises
                || first >= 60
                || first == last
                || SAYS_HOURS.matcher(header).find()) {
            return false;
        }
        return last >= AFTER_A_DAY
                || !formats.equals(Set.of(MinutesOrHours.MINUTES))
                || (last < LAST_HOUR && MinutesOrHours.areMinutes(column.header, !isRound, decisions));
    }

    /** Empty unless they are minutes and seconds. */
    public String format() {
        return isConfirmed ? formats.stream().limit(4).collect(Collectors.joining(ColumnType.OR)) : "";
    }
}
