package io.landfall.report.consolidation;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the period in a title, and writes another in its place. */
final class PeriodText {
    /** Stands for "March 2026". */
    static final String PERIOD = "\uE001";
    /** Stands for "for March 2026". */
    static final String FOR_PERIOD = "\uE002";

    private static final String NAME =
            "(?:январ|феврал|апрел|июн|июл|сентябр|октябр|ноябр|декабр)[ьяе]|(?:март|август)[ае]?|ма[йяе]"
                    + "|янв|февр?|мар|апр|авг|сент?|окт|нояб?|дек|квартал[ае]?|(?-i:[кК]в)(?!\\.? ?к?м(?:етр|(?!\\p{L})))|полугоди[ея]"
                    + "|jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?"
                    + "|(?:nov|dec)(?:ember)?|[qh][1-4]|quarter";
    private static final String PART = "(?:\\d++(?:-?[йе]|st|nd|rd|th)?|_++|"
            + word(NAME + "|iv|i{1,3}|(?:перв|втор|трет|четв[её]рт)[ыои][йе]|first|second|third|fourth|three"
                    + "|месяц(?:а|ев)?|года?|г|months?|half|year")
            + ")";
    private static final String GAP = "(?:[\\h.,/«»\"–—-]|" + word("по|to|of|ended|ending") + ")*+";
    private static final String PARTS = "«?" + PART + "(?:" + GAP + PART + "){0,15}+\\.?";
    private static final Pattern DATE = Pattern.compile("(?iu)(?<for>"
            + word("за(?: период)?(?: с)?|(?:по состоянию )?на|с|for(?: the)?(?: period)?(?: from)?|as (?:of|at)|from")
            + "\\h+)?(?<period>" + PARTS + ")");
    private static final Pattern ONLY_DATE = Pattern.compile("(?iu)" + GAP + PARTS + GAP);
    private static final Pattern WITHIN_YEAR = Pattern.compile("(?iu)" + word(NAME)
            + "|\\d[./-]20\\d\\d|20\\d\\d-\\d\\d(?!\\d)|\\d\\.\\d\\d\\.\\d\\d|\\d (?:мес|month)|^(?:за|for) _");

    private static final Pattern PREVIOUS = Pattern.compile("(?iu)"
            + word("(?:предыдущ|прошл)\\p{L}+\\s+(?:месяц|квартал)[ае]?|(?:previous|prior|last)\\s+(?:month|quarter)"));

    private static final Pattern CAPTION =
            Pattern.compile("(?iu)\\h*\\((?:(?:отч[её]тный|наименование|название|номер|reporting)\\h)?"
                    + "(?:(?:месяца?|квартала?|год|month|quarter|year)(?:,?\\h| и | and )?){1,3}\\)\\h*");

    private PeriodText() {}

    /** A pattern for any of some whole words. */
    static String word(String words) {
        return "(?<!\\p{L})(?:" + words + ")(?!\\p{L})";
    }

    /** Marks the first period in a text. The year in "Budget 2026" is one only for yearly forms, and the date of an order is none. */
    static String masked(String text, boolean isYearly) {
        return find(text, isYearly)
                .map(date -> text.substring(0, date.start())
                        + (date.group("for") == null ? PERIOD : FOR_PERIOD)
                        + text.substring(date.end()))
                .orElse(text);
    }

    /** The words of the first period that is shorter than a year; may be empty. */
    static String named(String text) {
        return find(text, false).map(date -> date.group("period")).orElse("");
    }

    private static Optional<Matcher> find(String text, boolean isYearly) {
        Matcher date = DATE.matcher(text);
        while (date.find()) {
            String before = text.substring(0, date.start());
            boolean isPeriod = WITHIN_YEAR.matcher(date.group()).find()
                    || (isYearly && date.group().matches(".*20\\d\\d.*"));
            if (isPeriod && !before.matches("(?isu).*" + word("от|dated") + "\\h*")) {
                return Optional.of(date);
            }
        }
        return Optional.empty();
    }

    static boolean isIn(String masked) {
        return masked.contains(PERIOD) || masked.contains(FOR_PERIOD);
    }

    /** Printed forms have cells of their own for day, month and year. */
    static boolean isPartOfDate(String text) {
        return ONLY_DATE.matcher(text).matches();
    }

    /** Whether a text only says what to write into the blank above it, as "(month)" does. */
    static boolean isCaption(String text) {
        return CAPTION.matcher(text).matches();
    }

    /** The previous months of a quarter's three forms are not the previous quarter, so such a header must not say "period". */
    static boolean namesPrevious(String header) {
        return PREVIOUS.matcher(header).find();
    }

    /** "This month" in a header, for a report of several forms of so many months. */
    static String forSeveral(String header, int months) {
        return header.replaceAll(
                        months == 3 ? "(?<!в )квартал(?=[ае]?(?!\\p{L}))" : "(?<!в )месяц(?=[ае]?(?!\\p{L}))", "период")
                .replaceAll(word(months == 3 ? "Квартал" : "Месяц"), "Период")
                .replaceAll("(?<!per )" + word(months == 3 ? "quarter" : "month"), "period")
                .replaceAll(word(months == 3 ? "Quarter" : "Month"), "Period");
    }

    static String filled(String masked, Message period, String language) {
        return masked.replace(PERIOD, period.in(language))
                .replace(
                        FOR_PERIOD,
                        Message.of("consolidated.for").with("period", period).in(language));
    }

    /** A month, quarter or year by its name; otherwise both ends. */
    static Message of(Days days) {
        return Stream.of(CalendarPeriod.Length.values())
                .map(length -> CalendarPeriod.on(length, days.first()))
                .filter(period -> period.length() != CalendarPeriod.Length.WEEK
                        && days.equals(new Days(period.first(), period.last())))
                .findFirst()
                .map(CalendarPeriod::inWords)
                .orElse(ends(days));
    }

    static Message ends(Days days) {
        return Message.of("consolidated.days").with("first", days.first()).with("last", days.last());
    }
}
