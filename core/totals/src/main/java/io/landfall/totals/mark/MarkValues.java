package io.landfall.totals.mark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The values of the marks that need no rows. A value is a text, a number or a day.
 *
 * @param days empty if the report has no rows
 * @param limits read only if a mark needs them
 */
public record MarkValues(
        DatasetContract contract,
        String language,
        Optional<Days> days,
        List<LedgerEntry> files,
        Supplier<List<Judged>> limits) {

    private static final int MAX_NAMED = 10;

    /**
     * A limit as one run was judged by it.
     *
     * @param file the key of that run
     * @param phase empty if it holds all the time
     */
    public record Judged(String file, String column, String phase, Map<MarkWord, Object> values) {}

    /** The same for the file with this key alone. */
    public MarkValues ofFile(String key) {
        return new MarkValues(
                contract,
                language,
                days,
                files.stream().filter(file -> file.file().key().equals(key)).toList(),
                () -> limits.get().stream()
                        .filter(limit -> limit.file().equals(key))
                        .toList());
    }

    /** Empty if the mark has no value, or is of another kind. */
    public Optional<?> of(FormMark mark) {
        if (mark instanceof FormMark.Parameter parameter) {
            return listed(texts(parameter)
                    .map(text -> written(Parameters.text(parameter.name(), text).in(language), language)));
        }
        if (mark instanceof FormMark.OneLimit limit) {
            return limit.among(limits.get(), Judged::column, Judged::phase)
                    .filter(any -> files.size() == 1)
                    .map(found -> found.values().get(limit.word()));
        }
        return mark instanceof FormMark.Fact fact ? fact(fact.word()) : Optional.empty();
    }

    /** A parameter for a workbook, whose SUM would pass over a text. A code such as 0042 is no number. */
    public Optional<BigDecimal> number(FormMark.Parameter parameter) {
        return listed(texts(parameter))
                .filter(text -> text.matches("-?(0|[1-9]\\d{0,8})(\\.\\d{1,6})?"))
                .map(BigDecimal::new);
    }

    private Stream<String> texts(FormMark.Parameter parameter) {
        return files.stream()
                .flatMap(file ->
                        new Parameters(file.parameters()).find(parameter.name(), contract.formulaNames()).stream())
                .map(Parameters.Value::text);
    }

    private Optional<?> fact(MarkWord word) {
        return switch (word) {
            case DATASET ->
                Optional.of(contract.report()
                        .flatMap(report -> report.names().titleIn(language))
                        .orElse(contract.title()));
            case PERIOD -> days.map(known -> period(known).in(language));
            case FIRST_DAY -> days.map(Days::first);
            case LAST_DAY -> days.map(Days::last);
            case FILE -> listed(files.stream().map(file -> file.file().name()));
            case VERDICT ->
                Stream.of(Verdict.FAIL, Verdict.NOT_JUDGED, Verdict.PASS)
                        .filter(worst -> verdicts().anyMatch(run -> run.verdict() == worst))
                        .findFirst()
                        .map(worst -> worst.inWords().in(language));
            case REASONS ->
                listed(verdicts()
                                .map(run -> run.labelled(contract, language)
                                        .reasons()
                                        .in(language)))
                        .or(() -> verdicts().findAny().map(any -> "")); // no reasons are no missing value
            default -> Optional.empty();
        };
    }

    private Stream<RunVerdict> verdicts() {
        return files.stream().map(file -> RunVerdict.of(file.codedNotes()).orElse(RunVerdict.NO_LIMITS));
    }

    private static Message period(Days days) {
        return Stream.of(CalendarPeriod.Length.values())
                .map(length -> CalendarPeriod.on(length, days.first()))
                .filter(period -> days.equals(new Days(period.first(), period.last())))
                .findFirst()
                .map(CalendarPeriod::inWords)
                .orElse(Message.of("own-form.days").with("first", days.first()).with("last", days.last()));
    }

    /** What people call a key of a {@link FigureTable}. */
    public String nameOf(String group, String key) {
        if (key.isEmpty()) {
            return ReportPlan.nameOfMissing(group).in(language);
        }
        return switch (group) {
            case "_day" -> written(key, language);
            case "_month" ->
                CalendarPeriod.on(CalendarPeriod.Length.MONTH, LocalDate.parse(key))
                        .inWords()
                        .in(language);
            case FigureTable.FILE ->
                ofFile(key).fact(MarkWord.FILE).map(String::valueOf).orElse(key);
            default -> key;
        };
    }

    /** A figure that gives a text, a time, or the result of a condition. */
    public Optional<String> text(Value figure) {
        if (figure instanceof Value.Time) {
            return Optional.of(Value.inWords(figure, language));
        }
        if (figure instanceof Value.Bool condition) {
            return Optional.of(written(Boolean.toString(condition.value()), language));
        }
        return figure instanceof Value.Text text ? Optional.of(text.in(language)) : Optional.empty();
    }

    /** Different texts as one; empty if there is none. */
    public Optional<String> listed(Stream<String> texts) {
        List<String> all = texts.filter(text -> !text.isEmpty()).distinct().toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrases.first(all, MAX_NAMED).in(language));
    }

    /** A parameter for people. Numbers stay as they are written, since {@code 2.10} may be a version. */
    public static String written(String value, String language) {
        boolean isRussian = language.equals("ru");
        return switch (value) {
            case "true" -> isRussian ? "да" : "yes";
            case "false" -> isRussian ? "нет" : "no";
            default -> isRussian ? value.replaceFirst("^(\\d{4})-(0\\d|1[0-2])-([0-3]\\d)$", "$3.$2.$1") : value;
        };
    }
}
