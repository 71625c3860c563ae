package io.landfall.reading.date;

import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.contract.text.NameSpellings;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TitleQuestions;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A name or title that should give one date. Of a range it gives the end. The day of printing counts only if a person says so. */
final class DatedText {
    private static final int MAX_LENGTH = 4_000;
    private static final int MAX_CHOICES = 3;
    private static final Pattern SPACE = Pattern.compile("\\h");
    static final Pattern RANGE =
            Pattern.compile("(?: ?г(?:ода|\\.)?)?[ _]*(?:[-–—_]+|\\.\\.|-?to-?|through|until|по|до)[ _«\"]*");

    /** Stands before the day on which a document was made. */
    private static final Pattern PRINTED =
            Pattern.compile("(?U)\\b(?:print(?:ed|out)?|generated|created|exported|downloaded"
                    + "|extracted|prepared|produced|(?:run|creation|export|download) (?:date|time|on|at)|date (?:run|of (?:printing|export|creation))"
                    + "|(?:сформирован|сгенерирован|создан|составлен|подготовлен|выгружен|напечатан|распечатан|отпечатан)[аоы]?"
                    + "|(?:дата|время) (?:печати|распечатки|формирования|создания|составления|выгрузки))\\b");

    /** Between those words and a date, these make it the date of the data, as in "Generated for March 2026". */
    private static final Pattern ABOUT = Pattern.compile("(?U)\\b(?:for|as of|as at|period|in|за|на|период\\w*)\\b");

    private final DateSource source;
    private final String written;
    private final String text;
    private final List<DateInText> found;

    DatedText(DateSource source, String written) {
        this(source, written, Optional.empty());
    }

    private DatedText(DateSource source, String written, Optional<DateOrder> order) {
        this.source = source;
        this.written = written;
        String composed = NameSpellings.composed(written.substring(0, Math.min(MAX_LENGTH, written.length())));
        this.text = SPACE.matcher(composed.toLowerCase(Locale.ROOT)).replaceAll(" ");
        this.found = DateSpellings.in(text, order);
    }

    /** The folders or the name of a path. A name may end a date that its folders begin, as in {@code 2026/03/16.csv}. */
    static DatedText ofPath(DateSource source, String path, Optional<DateOrder> order) {
        int slash = path.lastIndexOf('/');
        if (source == DateSource.FOLDER) {
            return new DatedText(source, path.substring(0, Math.max(0, slash)), order);
        }
        DatedText name = new DatedText(source, path.substring(slash + 1), order);
        if (name.hasDate() || slash < 0) {
            return name;
        }
        DatedText whole = new DatedText(source, path, order);
        return whole.found.stream().anyMatch(date -> date.end() > whole.text.lastIndexOf('/')) ? whole : name;
    }

    boolean isBareYear() {
        return found.stream().allMatch(date -> date.months() == 12);
    }

    boolean hasDate() {
        return !found.isEmpty()
                && found.stream().noneMatch(date -> date.meanings().isEmpty());
    }

    /** Its date, or an exception with the question or the refusal. */
    LocalDateTime date(Decisions decisions) throws UnreadableFileException {
        if (!hasDate()) {
            throw missing();
        }
        List<DateInText> ofData = IntStream.range(0, found.size())
                .filter(i -> !isOfPrinting(i))
                .mapToObj(found::get)
                .toList();
        List<DateInText> dates = new ArrayList<>();
        for (DateInText date : isEvident(ofData) ? ofData : found) {
            dates.add(date.isAmbiguous() ? date.in(order(date, decisions)) : date);
        }
        List<LocalDateTime> candidates = IntStream.range(0, dates.size())
                .filter(i -> i + 1 == dates.size() || !isRange(dates.get(i), dates.get(i + 1)))
                .mapToObj(dates::get)
                .filter(date -> dates.stream().noneMatch(date::contains))
                .map(DateInText::value)
                .distinct()
                .toList();
        LocalDateTime date = candidates.size() == 1 ? candidates.get(0) : choose(candidates, decisions);
        if (ofData.isEmpty() && candidates.size() == 1) {
            decisions.decide(TitleQuestions.printedDate(source, DateSpellings.shape(text + "!"), inWords(date)));
        }
        return date;
    }

    UnreadableFileException missing() {
        return new UnreadableFileException(
                FileDates.REASON, Message.of("date.missing").with("place", place()));
    }

    /** Its date, if that needs no question. */
    Optional<StatedDate> stated() {
        return hasDate() ? FileDates.unasked(List.of(this), Map.of()).map(this::endingOn) : Optional.empty();
    }

    /** The period or range of this text that ends with a date, or else that day. */
    StatedDate endingOn(LocalDateTime date) {
        LocalDate first = date.toLocalDate();
        boolean isOfData = source != DateSource.TITLE;
        for (int i = 0; i < found.size() && hasDate(); i++) {
            if (found.get(i).meanings().containsValue(date)) {
                boolean endsRange = i > 0 && isRange(found.get(i - 1), found.get(i));
                int months = FormPeriods.endingWith(found.get(i), text).orElse(0);
                first = Collections.min(List.of(
                        first,
                        date.toLocalDate().plusDays(1).minusMonths(months),
                        endsRange ? found.get(i - 1).firstDay() : first));
                isOfData |= endsRange || isEvident(List.of(found.get(i)));
            }
        }
        return new StatedDate(source, first, date, isOfData);
    }

    /** The month that a name has without a year, in the year that is nearest to a date. */
    Optional<StatedDate> monthNear(LocalDateTime date) {
        if (source == DateSource.TITLE || !found.isEmpty()) {
            return Optional.empty();
        }
        return DateSpellings.onlyMonth(text)
                .map(month -> YearMonth.from(date).plusMonths(Math.floorMod(month - date.getMonthValue() + 6, 12) - 6L))
                .map(month -> new StatedDate(
                        source, month.atDay(1), month.atEndOfMonth().atStartOfDay(), true));
    }

    /** One of its dates with its place, for people. */
    Message label(StatedDate date) {
        return Message.of("date.with-place").with("date", inWords(date.date())).with("place", place());
    }

    /** The length of its most exact period, in months; empty if it names only days, and one ends a month. */
    Optional<Integer> months() {
        if (!hasDate()) {
            return Optional.empty();
        }
        return IntStream.range(0, found.size())
                .filter(i -> i + 1 == found.size() || !isRange(found.get(i), found.get(i + 1)))
                .mapToObj(i -> i > 0 && isRange(found.get(i - 1), found.get(i))
                        ? Optional.of(FormPeriods.between(found.get(i - 1), found.get(i)))
                        : FormPeriods.endingWith(found.get(i), text))
                .flatMap(Optional::stream)
                .min(Integer::compare)
                .or(() -> found.stream().anyMatch(FormPeriods::endsMonth) ? Optional.empty() : Optional.of(0));
    }

    /** What keeps it from being a period of the calendar with so many months. With 0 any days will do. */
    Optional<String> oddity(int months) {
        if (!hasDate()) {
            return Optional.empty();
        }
        Optional<String> oddity = FormPeriods.partlyRead(text);
        for (int i = 0; months > 0 && oddity.isEmpty() && i < found.size(); i++) {
            DateInText to = found.get(i);
            if (i + 1 == found.size() || !isRange(to, found.get(i + 1))) {
                Optional<DateInText> from =
                        i > 0 && isRange(found.get(i - 1), to) ? Optional.of(found.get(i - 1)) : Optional.empty();
                oddity = FormPeriods.shift(from, to, text, months);
            }
        }
        return oddity;
    }

    /** Whether the title says that the document was printed or exported on one of the dates found. */
    private boolean isOfPrinting(int index) {
        DateInText date = found.get(index);
        boolean beginsRange = index + 1 < found.size() && isRange(date, found.get(index + 1));
        int from = Math.max(
                text.lastIndexOf('\n', date.start()) + 1,
                index == 0 ? 0 : found.get(index - 1).end());
        if (source != DateSource.TITLE || beginsRange || from > date.start()) {
            return false;
        }
        String[] around = PRINTED.split(text.substring(from, date.start()), -1);
        return around.length > 1 && !ABOUT.matcher(around[around.length - 1]).find();
    }

    /** Whether the dates beside a day of printing are evidently those of the data, and not that of a lease or a licence. */
    private boolean isEvident(List<DateInText> ofData) {
        return IntStream.range(0, ofData.size()).anyMatch(i -> {
            DateInText date = ofData.get(i);
            String before = text.substring(text.lastIndexOf('\n', date.start()) + 1, date.start());
            return (date.months() > 0
                            || (i > 0 && isRange(ofData.get(i - 1), date))
                            || ABOUT.matcher(before).find())
                    && found.stream()
                            .allMatch(other -> ofData.contains(other)
                                    || other.value().isBefore(date.value().plusYears(1)));
        });
    }

    private boolean isRange(DateInText from, DateInText to) {
        return from.months() == to.months()
                && !from.value().isAfter(to.value())
                && from.end() <= to.start()
                && RANGE.matcher(text.substring(from.end(), to.start())).matches();
    }

    private DateOrder order(DateInText date, Decisions decisions) throws UnreadableFileException {
        Map<DateOrder, Message> meanings = new LinkedHashMap<>();
        date.meanings().forEach((order, day) -> meanings.put(order, inWords(day)));
        String spelling = text.substring(date.start(), date.end());
        Question question =
                TitleQuestions.dateOrder(source, DateSpellings.shape(spelling), spelling, place(), meanings);
        return DateOrder.valueOf(decisions.decide(question).toUpperCase(Locale.ROOT));
    }

    private LocalDateTime choose(List<LocalDateTime> dates, Decisions decisions) throws UnreadableFileException {
        if (dates.size() > MAX_CHOICES) {
            throw new UnreadableFileException(
                    FileDates.REASON, Message.of("date.many").with("place", place()));
        }
        Question question = TitleQuestions.whichDate(
                source,
                DateSpellings.shape(text + "?".repeat(dates.size())),
                place(),
                dates.stream().map(DatedText::inWords).toList());
        return dates.get(Integer.parseInt(decisions.decide(question)) - 1);
    }

    static Message inWords(LocalDateTime date) {
        return Message.of("date.value")
                .with(
                        "date",
                        date.toLocalTime().equals(LocalTime.MIDNIGHT)
                                ? date.toLocalDate().toString()
                                : date.toString());
    }

    Message place() {
        String shown = Decisions.shown(written);
        return switch (source) {
            case TITLE -> Message.of("date.in-title");
            case SHEET -> Message.of("date.in-sheet").with("name", shown);
            case FOLDER -> Message.of("date.in-folder").with("name", shown + "/");
            case FILE, ROWS, MODIFIED -> Message.of("date.in-file").with("name", shown);
        };
    }
}
