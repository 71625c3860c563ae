package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TitleQuestions;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lengths of periods. Only the last day of a fixed form is stored, so all forms of a dataset need one length. */
public final class FormPeriods {
    private static final String MONTH = "(?<!\\p{L})(" + String.join("|", Vocabulary.monthNames()) + ")\\.?";

    /** The beginning of a range that has its year only at the end: "January –", "January 1 to", "01.01 –". */
    private static final Pattern FROM = Pattern.compile("(?:" + MONTH
            + "(?: \\d\\d?)?|(?<![\\d.])\\d\\d?\\.(0[1-9]|1[0-2])\\.?)" + DatedText.RANGE.pattern() + "$");

    private static final Pattern BEHIND_YEAR = Pattern.compile(MONTH + " ?[-–] ?\\p{L}");
    private static final Pattern COUNTED = Pattern.compile("months|мес");
    private static final Pattern ENDED = Pattern.compile("(quarter|three months|3 months) end(?:ed|ing)(?: on)? $");

    private static final String TO = "(?: ?[-–—+&] ?| (?:to|through|and|по|и) )";
    private static final String PART =
            "(?:[1-4]|iv|i{1,3}|first|second|third|fourth|(?:перв|втор|трет|четв)[а-яё]+)" + "(?:st|nd|rd|th|-?[йе])?";
    private static final String QUARTER = " ?(?:q|quarter|кв)[а-я.]*";

    /** Spellings of which the date is only a part: "Q1–Q2", "I–II quarter", "first half". */
    private static final Pattern PARTLY_READ = Pattern.compile("(?<![\\p{L}\\d])(?:"
            + ("[qh][1-4](?:" + TO + "|[_/,] ?)[qh][1-4]|q[1-3][-–][2-4](?!\\d)|")
            + (PART + "(?:" + QUARTER + ")?" + TO + PART + QUARTER + "|")
            + (PART + "[-_ ](?:half|semester|половин|декад))"));

    /** The first day of a range that has its year only at the end: "05.03 –", "5 March to", "March 5 –", "5 –". */
    private static final Pattern FIRST_DAY =
            Pattern.compile("(?<![^ (])(\\d\\d?)(?:st|nd|rd|th)?(?:\\.\\d\\d\\.?| " + MONTH + ")?" + TO + "$");

    private FormPeriods() {}

    /** The months of the period in a title: 0 if it is shorter than one, and empty for the last day of a month. */
    public static Optional<Integer> months(String title) {
        return new DatedText(DateSource.TITLE, title).months();
    }

    /** The last month of the period in a title, if that needs no question. */
    public static Optional<YearMonth> lastMonth(String title) {
        return new DatedText(DateSource.TITLE, title).stated().map(stated -> YearMonth.from(stated.date()));
    }

    /** A month may lack some days off. Where day and month can be swapped, the shortest reading counts. */
    static int between(DateInText from, DateInText to) {
        long days = from.meanings().keySet().stream()
                .filter(to.meanings()::containsKey)
                .map(order -> ChronoUnit.DAYS.between(
                        from.in(order).value(), to.in(order).value()))
                .filter(count -> count >= 0)
                .min(Long::compare)
                .orElseGet(() -> ChronoUnit.DAYS.between(from.value(), to.value()));
        return from.months() + (int) ((days + 10) / 30);
    }

    static Optional<Integer> endingWith(DateInText date, String text) {
        if (ENDED.matcher(text.substring(0, date.start())).find()) {
            return Optional.of(3);
        }
        int last = date.value().getMonthValue();
        String own = text.substring(date.start(), date.end());
        Matcher from = FROM.matcher(text.substring(0, date.start()));
        Matcher within = BEHIND_YEAR.matcher(own);
        int first;
        if (COUNTED.matcher(own).find()) {
            first = 1;
        } else if (within.find()) {
            first = Vocabulary.month(within.group(1));
        } else if (from.find()) {
            first = from.group(1) == null ? Integer.parseInt(from.group(2)) : Vocabulary.month(from.group(1));
        } else {
            return Optional.of(date.months()).filter(months -> months > 0);
        }
        // Days of one month or of two neighbours may be a week.
        return Optional.of(Math.floorMod(last - first, 12) + 1)
                .filter(months -> date.months() > 0
                        || months > 2
                        || (months == 2 && date.value().plusDays(1).getDayOfMonth() == 1));
    }

    static boolean endsMonth(DateInText date) {
        return date.meanings().values().stream().anyMatch(day -> day.plusDays(1).getDayOfMonth() == 1);
    }

    /** How a period differs from those of the calendar; equal for periods that are shifted alike. */
    static Optional<String> shift(Optional<DateInText> from, DateInText to, String text, int months) {
        if (to.months() == 0) {
            Matcher day = FIRST_DAY.matcher(text.substring(0, to.start()));
            int first;
            if (from.isPresent()) {
                first = from.get().meanings().values().stream()
                        .mapToInt(LocalDateTime::getDayOfMonth)
                        .min()
                        .orElseThrow();
            } else if (day.find()) {
                first = Integer.parseInt(day.group(1));
            } else {
                return Optional.empty();
            }
            if (first != 1 || !endsMonth(to)) {
                return Optional.of(first + "-" + to.value().getDayOfMonth());
            }
        }
        int rest = months == 3 || months == 6 ? to.value().getMonthValue() % months : 0;
        return rest == 0 ? Optional.empty() : Optional.of("+" + rest);
    }

    static Optional<String> partlyRead(String text) {
        Matcher part = PARTLY_READ.matcher(text);
        return part.find() ? Optional.of(part.group()) : Optional.empty();
    }

    /** Asks about a title whose period is not one of the contract's form, if figures are added over time. */
    public static void check(String title, DatasetContract contract, Decisions decisions)
            throws UnreadableFileException {
        check(new DatedText(DateSource.TITLE, title), contract, decisions);
    }

    static void check(DatedText text, DatasetContract contract, Decisions decisions) throws UnreadableFileException {
        TotalRules rules = TotalRules.of(contract);
        Optional<FixedForm> form = rules.form();
        if (form.isEmpty() || rules.measures().stream().allMatch(rules::takesOneTime)) {
            return;
        }
        int usual = form.get().months();
        int months = text.months().orElse(usual);
        Optional<String> oddity = text.oddity(months == usual ? usual : 0);
        if (oddity.isPresent()) {
            decisions.decide(TitleQuestions.oddPeriod(oddity.get(), usual));
        } else if (months != usual) {
            decisions.decide(TitleQuestions.otherLength(months, usual));
        }
    }
}
