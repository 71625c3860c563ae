package io.landfall.reading.date;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenDate;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the dates in a name or title, in the usual English and Russian spellings. */
final class DateSpellings {
    private static final int FIRST_SHORT_YEAR = 1970;
    private static final String YEAR = "(?<y>(?:19|20)\\d\\d)";
    private static final String NO_NUMBER_SIGN = "(?<![№#])(?<![№#] )";
    private static final String GAP = "[-._/, ]{0,3}";
    private static final String NUMBER = "(?<m>\\d\\d?)";
    private static final String MONTH = "(?<!\\p{L})(?<m>" + String.join("|", Vocabulary.monthNames()) + ")(?!\\p{L})";

    /** In «Форма 2 март 2026» the number is no day. */
    private static final String NO_NOMINATIVE = "(?!(?:\\p{L}+[ьй]|март|август)(?!\\p{L}))";

    private static final String ORDINAL = "(?:[»\"]|st|nd|rd|th|-?го|-?[йе])?";
    private static final String DAY = "(?<d>\\d\\d?)" + ORDINAL;
    private static final List<String> SPELT = List.of(
            "first|перв[а-я]{2,3}", "second|втор[а-я]{2,3}", "third|трет[а-я]{2,4}", "fourth|четв[её]рт[а-я]{2,3}");
    private static final String PART =
            "(?<m>[1-4]|(?<!\\p{L})(?:iv|i{1,3}|" + String.join("|", SPELT) + "))" + ORDINAL + GAP;
    private static final List<String> ROMAN = List.of("i", "ii", "iii", "iv");
    private static final Pattern TIME = Pattern.compile(
            "(?: ?г(?:ода|\\.)?)?[-t_, ]{0,3}(?:в |at )?(?<h>[01]\\d|2[0-3]|\\d(?=:))"
                    + "(?<s>[-:._]?)(?<m>[0-5]\\d)(?:\\k<s>(?<sec>[0-5]\\d))?(?![-._/]?\\d)(?: ?(?<half>[ap])m(?!\\p{L}))?");
    private static final Pattern DIGITS_OR_MONTH = Pattern.compile("\\d+|" + MONTH);
    private static final Pattern MONTH_NAME = Pattern.compile(MONTH);

    /** The period of an account, as in 2024-P01, has no certain days. */
    private static final String NUMBERED_PERIOD = "(?:p|period|период)[-_ ]?(?:0?[1-9]|1[0-6])(?!\\d)";

    private static final Pattern PART_OF_DATE = Pattern.compile("(?iu)(?:(?<!\\p{L})" + NUMBERED_PERIOD + GAP
            + "|(?<!\\d))" + YEAR + "(?!\\d)(?:" + GAP + NUMBERED_PERIOD + ")?|" + MONTH);
    private static final Pattern FULL_YEAR = Pattern.compile(YEAR);
    private static final Pattern BARE_YEAR = Pattern.compile(NO_NUMBER_SIGN + YEAR + "(?!\\d)");

    /** Numbers the pages or parts of one document, as in "2026 - 0007". No day and month begin with two zeros. */
    private static final Pattern COUNTER =
            Pattern.compile("(?<!\\d)00\\d\\d+|(?<!\\p{L})(?:part|page|часть|стр)[-_. ]{0,2}\\d{1,3}(?!\\d)");

    /** Within a group the leftmost match wins. A later group only sees what the earlier ones leave. */
    private static final List<List<Form>> FORMS = List.of(
            List.of(
                    day(YEAR + "(?<s>[-._/ ])" + NUMBER + "(?:\\k<s>|/)(?<d>\\d\\d?)(?!\\d|(?!\\k<s>)\\.\\d\\d\\.)"),
                    numbers("(?<a>\\d\\d?)(?<s>[-._/ ])(?<b>\\d\\d?)\\k<s>" + YEAR + "(?!\\d)"),
                    day(NO_NUMBER_SIGN + YEAR
                            + "(?<m>0[1-9]|1[0-2])(?<d>0[1-9]|[12]\\d|3[01])(?=(?:\\d{4}|\\d{6})?(?!\\d))"),
                    numbers(NO_NUMBER_SIGN + "(?<a>[0-3]\\d)(?<s>)(?<b>[0-3]\\d)" + YEAR + "(?!\\d)")),
            List.of(
                    day(NO_NUMBER_SIGN + "(?<!\\p{L})" + DAY + GAP + "(?:of )?" + NO_NOMINATIVE + MONTH + GAP + YEAR
                            + "(?!\\d)"),
                    day(MONTH + GAP + "(?:\\d\\d? ?[-–] ?)?" + DAY + "[-._, ]{1,2}" + YEAR + "(?!\\d)"),
                    day(YEAR + GAP + MONTH + GAP + DAY + "(?!\\d)"),
                    day(DAY + "(?<s>-?)" + MONTH + "\\k<s>(?<y>\\d\\d)(?!\\d)"),
                    numbers("(?<!v)(?<a>\\d\\d|\\d(?=/))(?<s>[-._/])(?<b>\\d\\d|\\d(?=/))\\k<s>(?<y>\\d\\d)(?!\\d)"),
                    new Form(YEAR + GAP + "w(?<m>0[1-9]|[1-4]\\d|5[0-3])(?!\\d)", DateSpellings::week)),
            Stream.of(
                            periods(MONTH, 1),
                            periods("(?<!\\p{L})(?:q|quarter |квартал )(?<m>[1-4])(?!\\d)", 3),
                            periods(PART + "(?:q|quarter(?: of)?|кв|квартала?)(?!\\p{L})", 3),
                            periods("(?<!\\p{L})h(?<m>[12])(?!\\d)", 6),
                            periods(PART + "полугоди[ея]", 6),
                            periods(NUMBER + GAP + "(?:months|мес|месяца|месяцев)(?!\\p{L})", 1))
                    .flatMap(List::stream)
                    .toList(),
            List.of(period(YEAR + "[-._/]?(?<m>0[1-9]|1[0-2]|(?<=/)[1-9])(?!\\d|\\.\\d{4})", 1)),
            List.of(period("(?<m>0[1-9]|1[0-2])[-._/]" + YEAR + "(?!\\d)", 1)));

    private record Form(Pattern pattern, boolean needsFullYear, Function<Matcher, DateInText> meaning) {
        Form(String expression, Function<Matcher, DateInText> meaning) {
            this(Pattern.compile("(?<!\\d)" + expression), expression.contains(YEAR), meaning);
        }
    }

    private DateSpellings() {}

    /** The dates of a text in lower case, from left to right. */
    static List<DateInText> in(String text) {
        return in(text, Optional.empty());
    }

    /** The same in a known order, for each date that can have it. Without one, the day comes first if there are dots. */
    static List<DateInText> in(String text, Optional<DateOrder> known) {
        return inAllOrders(text).stream()
                .map(date -> known.or(() -> Optional.of(DateOrder.DMY).filter(any -> hasDots(date, text)))
                        .filter(date.meanings()::containsKey)
                        .map(date::in)
                        .orElse(date))
                .toList();
    }

    static boolean hasDots(DateInText date, String text) {
        return text.charAt(date.start() + 1) == '.' || text.charAt(date.start() + 2) == '.';
    }

    /** The dates of a text in lower case, each with all its meanings. */
    static List<DateInText> inAllOrders(String text) {
        if (!mayHaveYear(text)) {
            return List.of();
        }
        StringBuilder rest = new StringBuilder(text);
        List<DateInText> found = new ArrayList<>();
        for (List<Form> group : FORMS) {
            if (!mayHaveYear(rest.toString())) {
                break;
            }
            for (Optional<DateInText> next = leftmost(group, rest); next.isPresent(); next = leftmost(group, rest)) {
                DateInText date = withTime(next.get(), text);
                found.add(date);
                rest.replace(date.start(), date.end(), "|".repeat(date.end() - date.start()));
            }
        }
        // Beside other numbers or a month, a year is part of a spelling that is not known here.
        String uncounted = COUNTER.matcher(text)
                .replaceAll(counter -> "|".repeat(counter.group().length()));
        Matcher year = BARE_YEAR.matcher(uncounted);
        if (found.isEmpty()
                && year.find()
                && shape(uncounted).equals(year.replaceFirst("0"))
                && year.reset().find()) {
            found.add(endOf(year, 12, 12));
        }
        found.sort(Comparator.comparingInt(DateInText::start));
        return Collections.unmodifiableList(found);
    }

    /**
     * In each form, a full year begins a number or ends one of eight digits, or a short year follows another number. Names without
     * either, such as most numbered files, need no search.
     */
    private static boolean mayHaveYear(String text) {
        boolean followsNumber = false;
        int digits = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
                digits++;
                if ((digits == 4 || digits == 8)
                        && (text.startsWith("19", end - 3) || text.startsWith("20", end - 3))) {
                    return true;
                }
            } else if (digits == 2 && followsNumber) {
                return true;
            } else {
                followsNumber |= digits > 0;
                digits = 0;
            }
        }
        return false;
    }

    /** A text in any case, with a space for each date, month and year. */
    static String removedFrom(String text) {
        StringBuilder lower = new StringBuilder();
        text.chars().forEach(letter -> lower.append(Character.toLowerCase((char) letter))); // keeps positions
        StringBuilder rest = new StringBuilder(text);
        in(lower.toString())
                .forEach(date -> rest.replace(date.start(), date.end(), " ".repeat(date.end() - date.start())));
        return PART_OF_DATE.matcher(rest).replaceAll(" ").replaceAll(" +", " ");
    }

    /** The number of the month that a text in lower case names, if it names exactly one. */
    static Optional<Integer> onlyMonth(String text) {
        List<Integer> months = MONTH_NAME
                .matcher(text)
                .results()
                .map(name -> Vocabulary.month(name.group()))
                .distinct()
                .toList();
        return months.stream().filter(any -> months.size() == 1).findFirst();
    }

    /** What stays of a text from one date to the next. */
    static String shape(String text) {
        return DIGITS_OR_MONTH.matcher(text).replaceAll("0");
    }

    private static Optional<DateInText> leftmost(List<Form> forms, CharSequence text) {
        List<DateInText> found = new ArrayList<>();
        boolean hasFullYear = FULL_YEAR.matcher(text).find();
        for (Form form : forms) {
            if (form.needsFullYear() && !hasFullYear) {
                continue;
            }
            Matcher match = form.pattern().matcher(text);
            if (match.find()) {
                found.add(form.meaning().apply(match));
            }
        }
        return found.stream().min(Comparator.comparingInt(DateInText::start));
    }

    private static DateInText withTime(DateInText day, String text) {
        Matcher time = TIME.matcher(text).region(day.end(), text.length());
        if (day.months() > 0 || !time.lookingAt()) {
            return day;
        }
        if (text.substring(day.start(), time.end()).matches("\\d\\d(\\D)\\d\\d\\1\\d\\d\\D+\\d\\d\\1\\d\\d\\1\\d\\d")) {
            return day; // a range with short years
        }
        int hour = Integer.parseInt(time.group("h"));
        LocalTime clock = LocalTime.of(
                time.group("half") == null
                        ? hour
                        : hour % 12 + (time.group("half").equals("p") ? 12 : 0),
                Integer.parseInt(time.group("m")),
                time.group("sec") == null ? 0 : Integer.parseInt(time.group("sec")));
        Map<DateOrder, LocalDateTime> meanings = new TreeMap<>(day.meanings());
        meanings.replaceAll((order, date) -> date.with(clock));
        return new DateInText(day.start(), time.end(), meanings, 0);
    }

    private static Form day(String expression) {
        return new Form(
                expression,
                match -> days(
                        match,
                        List.of(match.group("y"), String.valueOf(number(match)), match.group("d")),
                        DateOrder.YMD));
    }

    private static Form numbers(String expression) {
        return new Form(
                expression,
                match ->
                        days(match, List.of(match.group("a"), match.group("b"), match.group("y")), DateOrder.values()));
    }

    private static DateInText days(Matcher match, List<String> parts, DateOrder... orders) {
        Map<DateOrder, LocalDateTime> meanings = new TreeMap<>();
        for (DateOrder order : orders) {
            new WrittenDate(parts, Optional.empty(), "", 0)
                    .day(order, FIRST_SHORT_YEAR)
                    .ifPresent(day -> meanings.put(order, day.atStartOfDay()));
        }
        return new DateInText(match.start(), match.end(), meanings, 0);
    }

    private static DateInText week(Matcher match) {
        LocalDate sunday = LocalDate.of(Integer.parseInt(match.group("y")), 1, 4)
                .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, number(match))
                .with(DayOfWeek.SUNDAY);
        return new DateInText(match.start(), match.end(), Map.of(DateOrder.YMD, sunday.atStartOfDay()), 0);
    }

    /** The year may stand behind or in front; in front also of a range, as in "2026 jan-mar". */
    private static List<Form> periods(String part, int months) {
        String first = "(?:" + part.replace("?<m>", "?:") + " ?[-–] ?)?";
        return List.of(period(part + GAP + YEAR + "(?!\\d)", months), period(YEAR + GAP + first + part, months));
    }

    private static Form period(String expression, int months) {
        return new Form(expression, match -> endOf(match, number(match) * months, months));
    }

    private static DateInText endOf(Matcher match, int month, int months) {
        return new DateInText(
                match.start(),
                match.end(),
                month < 1 || month > 12
                        ? Map.of()
                        : Map.of(
                                DateOrder.YMD,
                                YearMonth.of(Integer.parseInt(match.group("y")), month)
                                        .atEndOfMonth()
                                        .atStartOfDay()),
                months);
    }

    private static int number(Matcher match) {
        String text = match.group("m");
        for (int i = 0; i < SPELT.size(); i++) {
            if (text.matches(SPELT.get(i))) {
                return i + 1;
            }
        }
        return Character.isDigit(text.charAt(0))
                ? Integer.parseInt(text)
                : Math.max(ROMAN.indexOf(text) + 1, Vocabulary.month(text));
    }
}
