package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.time.DayOfWeek;
import java.time.format.TextStyle;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rewrites less common spellings of dates and times into the usual ones of {@link WrittenTime}. */
final class RareTimes {
    /** A year of four digits, or three numbers. */
    private static final Pattern MAY_HAVE_DATE = Pattern.compile("(?:19|20)\\d\\d|\\d\\d[-./]\\d\\d?[-./]\\d");

    private static final Pattern SPACES = Pattern.compile("[\\s\\h]+");
    private static final Pattern EAST_ASIAN = Pattern.compile("(\\d{4})[年년] ?(\\d\\d?)[月월] ?(\\d\\d?)[日일]");
    private static final Pattern WORD =
            Pattern.compile("(?:^|,? ?[(（]|,? (?:- )?|(?<=[\\d.]),)(\\p{L}[\\p{L}'’-]*+)\\.?[)）]?,?(?= |$)");
    private static final Pattern CLOCK_FIRST = Pattern.compile(
            "(\\d\\d?[:.]\\d\\d(?::\\d\\d(?:[.,]\\d+)?)?(?: ?[AaPp]\\.?[Mm]\\.?| Uhr)?(?: (?:UTC|GMT))?)[,;]? (?:(?:[-/|]|on|am) )?(.{6,})");

    /** A final dot, and the word for "year" in Polish, Ukrainian, Serbian and Croatian. {@code 1.2.10.} numbers a section. */
    private static final Pattern DATE_END = Pattern.compile(
            "^((?=.*\\d{4}|\\d\\d\\.\\d\\d\\.\\d\\d).{5,}?\\d)(?:\\.? ?(?:[rрg]|god|godine|roku|року)\\.?|\\.)(?=,? \\d\\d?[:.]\\d\\d|$)");

    private static final Pattern REMARK =
            Pattern.compile("\\.?(?:[,;]?\\s+[\\p{L}(\\[]|\\s*[-–—/(\\[*]).*", Pattern.DOTALL);
    private static final Pattern CLOCK = Pattern.compile("\\d:\\d|^\\W+[\\d.-]{1,7}$");

    private RareTimes() {}

    /** Loaded only when a date has an unknown word beside it, since the names of many languages take time to load. */
    private static final class Weekdays {
        static final Set<String> NAMES = Stream.of(
                        "bg cs da de el en es fi fr hr hu it ja kk ko nl pl pt ro ru sk sr sv tr uk zh".split(" ", -1))
                .map(Locale::forLanguageTag)
                .flatMap(locale -> Stream.of(DayOfWeek.values())
                        .flatMap(day -> Stream.of(TextStyle.FULL, TextStyle.SHORT)
                                .map(style -> day.getDisplayName(style, locale))))
                .map(name -> name.toLowerCase(Locale.ROOT).replace(".", ""))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Reads a time before its date, a weekday in any place and many languages, line breaks, and a final dot. */
    static Optional<WrittenTime> of(String written) {
        if (!MAY_HAVE_DATE.matcher(written).find()) {
            return Optional.empty();
        }
        String text =
                EAST_ASIAN.matcher(SPACES.matcher(written).replaceAll(" ")).replaceFirst("$1-$2-$3");
        Optional<WrittenTime> time = reordered(text);
        for (Matcher word = WORD.matcher(text); time.isEmpty() && word.find(); ) {
            String name = word.group(1);
            time = reordered((text.substring(0, word.start()) + text.substring(word.end())).strip())
                    .filter(any -> isWeekday(name));
        }
        return time;
    }

    private static Optional<WrittenTime> reordered(String text) {
        Matcher clock = CLOCK_FIRST.matcher(text);
        String dateFirst = clock.matches() ? clock.group(2) + " " + clock.group(1) : text;
        return WrittenTime.usual(DATE_END.matcher(dateFirst).replaceFirst("$1"))
                .filter(time -> time.date().isPresent());
    }

    private static boolean isWeekday(String word) {
        String name = word.toLowerCase(Locale.ROOT);
        return Vocabulary.is(Meaning.WEEKDAY, name)
                || name.matches("tues|weds|thurs?|пон|втр|срд|чтв|птн|суб|вск")
                || Weekdays.NAMES.contains(name);
    }

    /** The date of {@code 17.03.2025 (due on 13.03.2025)}. A wrong time of day is no remark, nor is the label of a total. */
    static Optional<WrittenTime> beforeRemark(String text) {
        return WrittenDate.at(text)
                .filter(date -> !date.template().equals("012"))
                .filter(date -> isRemark(text.substring(date.end())))
                .flatMap(date -> WrittenTime.usual(text.substring(0, date.end())));
    }

    private static boolean isRemark(String text) {
        return REMARK.matcher(text).matches()
                && !CLOCK.matcher(text).find()
                && Stream.of(Meaning.TOTAL, Meaning.SURE_TOTAL, Meaning.BALANCE)
                        .noneMatch(label -> Vocabulary.occursIn(label, text));
    }
}
