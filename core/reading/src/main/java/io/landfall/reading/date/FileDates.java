package io.landfall.reading.date;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.TimeFormat;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.text.NameSpellings;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the date that a file is "as of", such as that in {@code stock 2026-03-31.csv}. {@code landfall.series} says where to look, and
 * {@link #pinned} stores it among the parameters of the file. An empty result means that the time of modification stands for it.
 */
public final class FileDates {
    public static final String REASON = "no-date";

    private static final String TITLE = "title.";

    private FileDates() {}

    /** The date in a path below the dataset's folder, if the contract takes it from there and it is unambiguous. */
    public static Optional<LocalDateTime> ofPath(DatasetContract contract, String path) {
        DateSource source = source(contract);
        return source == DateSource.FILE || source == DateSource.FOLDER
                ? unasked(
                        List.of(DatedText.ofPath(source, contract.senders().withinFolder(path), order(contract))),
                        Map.of())
                : Optional.empty();
    }

    /** The day that is pinned among a file's parameters, or else an unambiguous one in its name or folders. A bare year is none. */
    public static Optional<LocalDate> stated(DatasetContract contract, String path, Map<String, String> parameters) {
        return Optional.ofNullable(parameters.get(parameter(source(contract))))
                .map(LocalDateTime::parse)
                .or(() -> Stream.of(DateSource.FILE, DateSource.FOLDER)
                        .map(source -> DatedText.ofPath(source, path, order(contract)))
                        .filter(text -> text.hasDate() && !text.isBareYear())
                        .findFirst()
                        .flatMap(text -> unasked(List.of(text), Map.of())))
                .map(LocalDateTime::toLocalDate);
    }

    /** The date of a stored file, also of one that landed under another contract. */
    public static Optional<LocalDateTime> of(DatasetContract contract, LedgerEntry entry, Optional<Span> span) {
        DateSource source = source(contract);
        if (source == DateSource.ROWS) {
            return span.map(Span::last);
        }
        String path = contract.senders().withinFolder(entry.file().name());
        return Optional.ofNullable(entry.parameters().get(parameter(source)))
                .map(LocalDateTime::parse)
                .or(() -> unasked(
                        texts(source, path, order(contract), entry.layout(), entry.parameters()), entry.allAnswers()));
    }

    /** The date that an inspected file has in the contract's place, if that needs no question. */
    public static Optional<LocalDateTime> unasked(DatasetContract contract, String path, DatedFile.Content content) {
        return TitleDates.columnOfFile(contract).isPresent()
                ? TitleDates.pinned(contract, content.layout()).stream().max(Comparator.naturalOrder())
                : unasked(
                        texts(
                                source(contract),
                                contract.senders().withinFolder(path),
                                order(contract),
                                content.layout(),
                                content.parameters()),
                        Map.of());
    }

    /**
     * The days that a filled form may be about before its questions are answered: the periods in the contract's place and in its path,
     * which may contradict each other. Empty if neither has one, or if reading the date needs an answer.
     */
    public static Optional<Days> ofWaitingForm(DatasetContract contract, String path, Inspection found) {
        Optional<FixedForm> form = TotalRules.of(contract).form().filter(own -> own.months() > 0);
        DateSource source = source(contract);
        if (form.isEmpty() || source == DateSource.MODIFIED || source == DateSource.ROWS) {
            return Optional.empty();
        }
        NavigableSet<LocalDate> dates = new TreeSet<>();
        try {
            inDeclaredSource(contract, path, found, new Decisions(Map.of(), Decisions.Asker.WAIT))
                    .forEach(date -> dates.add(date.toLocalDate()));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // the file will ask about its date
        }
        stated(contract, path, Map.of()).ifPresent(dates::add);
        return dates.isEmpty()
                ? Optional.empty()
                : Optional.of(new Days(
                        form.get().firstDay(dates.first()),
                        YearMonth.from(dates.last()).atEndOfMonth()));
    }

    /**
     * An inspection with the date among its parameters. One that has it already, from an earlier generation, stays.
     *
     * @throws UnreadableFileException with a question if the date is missing, ambiguous, or contradicted by another place
     */
    public static Inspection pinned(
            DatasetContract contract, Arrival arrival, Inspection found, Map<String, String> answers)
            throws UnreadableFileException {
        DateSource source = source(contract);
        if (source == DateSource.MODIFIED
                || source == DateSource.ROWS
                || found.parameters().containsKey(parameter(source))) {
            return found;
        }
        Decisions decisions = new Decisions(answers, Decisions.Asker.WAIT);
        List<LocalDateTime> dates = inDeclaredSource(contract, arrival.path(), found, decisions);
        Map<String, String> parameters = new HashMap<>(found.parameters());
        if (Set.copyOf(dates).size() > 1) {
            if (TotalRules.of(contract).isSnapshots()) {
                throw new UnreadableFileException(
                        REASON,
                        Message.of("date.sheets")
                                .with(
                                        "dates",
                                        Phrases.first(
                                                dates.stream()
                                                        .map(DatedText::inWords)
                                                        .toList(),
                                                3)));
            }
            parameters.put(parameter(source), Collections.max(dates).toString());
            for (int table = 0; table < dates.size(); table++) {
                parameters.put(
                        parameter(source) + "." + (table + 1), dates.get(table).toString());
            }
            return decided(found, found.layout(), parameters, decisions);
        }
        DatedFile file = arrival.file(contract, found, dates.stream().findFirst());
        LocalDateTime date = dates.isEmpty()
                ? new MissingDate(contract, arrival, file).settle(decisions)
                : new DateCheck(arrival, file, source).settle(decisions);
        parameters.put(parameter(source), date.toString());
        return decided(
                found, found.layout().map(layout -> TitleDates.with(date, layout, contract)), parameters, decisions);
    }

    /** The date of the file or of each table; none if the contract's place has none. */
    private static List<LocalDateTime> inDeclaredSource(
            DatasetContract contract, String path, Inspection found, Decisions decisions)
            throws UnreadableFileException {
        if (TitleDates.columnOfFile(contract).isPresent()) {
            List<LocalDateTime> dates = TitleDates.pinned(contract, found.layout());
            if (!dates.isEmpty()
                    && dates.size() < found.layout().orElseThrow().tables().size()) {
                throw new DatedText(DateSource.TITLE, "").missing();
            }
            return dates;
        }
        List<DatedText> texts = texts(
                source(contract),
                contract.senders().withinFolder(path),
                order(contract),
                found.layout(),
                found.parameters());
        if (texts.stream().noneMatch(DatedText::hasDate)) {
            return List.of();
        }
        List<LocalDateTime> dates = dates(texts, decisions);
        for (DatedText text : texts) {
            checkPeriod(text, contract, decisions);
        }
        return dates;
    }

    static void checkPeriod(DatedText text, DatasetContract contract, Decisions decisions)
            throws UnreadableFileException {
        if (contract.series()
                .flatMap(SeriesRules::dateColumn)
                .equals(contract.overview().time())) {
            FormPeriods.check(text, contract, decisions);
        }
    }

    /** An inspection with the notes, answers and checks of further decisions. */
    static Inspection decided(
            Inspection found, Optional<TableLayout> layout, Map<String, String> parameters, Decisions decisions) {
        return new Inspection(
                found.charset(),
                found.header(),
                found.entries(),
                found.ranges(),
                Stream.concat(found.notes().stream(), decisions.notes().stream())
                        .toList(),
                found.companions(),
                layout.map(own -> decided(own, decisions)),
                parameters,
                found.growth());
    }

    private static TableLayout decided(TableLayout layout, Decisions decisions) {
        Map<String, String> answers = new HashMap<>(layout.answers());
        answers.putAll(decisions.used());
        List<Check> checks = Check.combined(Stream.concat(layout.checks().stream(), decisions.checks().stream())
                .toList());
        return layout.withAnswers(answers).audited(checks, layout.statement());
    }

    /** The cell of the date column in a table of a file, from 0, in the column's format. Empty if no date is pinned. */
    public static String cell(DatasetContract contract, Column column, LandedFile file, int table) {
        DateSource source = source(contract);
        ZoneId zone = TotalRules.of(contract).zone();
        Optional<LocalDateTime> date = source == DateSource.MODIFIED
                ? Optional.of(LocalDateTime.ofInstant(file.modified(), zone))
                : Optional.ofNullable(file.parameters().get(parameter(source) + "." + (table + 1)))
                        .or(() -> Optional.ofNullable(file.parameters().get(parameter(source))))
                        .map(LocalDateTime::parse);
        return date.map(time -> written(column, time, zone)).orElse("");
    }

    static String written(Column column, LocalDateTime time, ZoneId zone) {
        TimeFormat format = column.type() instanceof ColumnType.Date day
                ? TimeFormat.of(day)
                : TimeFormat.of((ColumnType.Timestamp) column.type());
        return format.format(time.atZone(zone));
    }

    /**
     * A date that a draft has found.
     *
     * @param value empty if it is ambiguous
     * @param isBareYear whether it may as well be any number
     * @param months the length of the period, if it is one
     */
    public record Offered(Optional<LocalDateTime> value, boolean isBareYear, Optional<Integer> months) {}

    /** The date that a file has in a place; of several sheets the latest, if each has one. */
    public static Optional<Offered> offered(
            DateSource source,
            String path,
            Optional<DateOrder> order,
            List<String> sheets,
            Map<String, String> titles) {
        List<DatedText> texts = source == DateSource.SHEET
                ? sheets.stream().map(sheet -> new DatedText(source, sheet)).toList()
                : texts(source, path, order, Optional.empty(), titles);
        return !texts.isEmpty() && texts.stream().allMatch(DatedText::hasDate)
                ? Optional.of(new Offered(
                        unasked(texts, Map.of()),
                        texts.stream().anyMatch(DatedText::isBareYear),
                        texts.get(0).months()))
                : Optional.empty();
    }

    /** A name with a space in place of each of its dates, months and years. */
    public static String withoutPeriods(String name) {
        return DateSpellings.removedFrom(NameSpellings.composed(name));
    }

    static DateSource source(DatasetContract contract) {
        return contract.series().map(SeriesRules::date).orElse(DateSource.MODIFIED);
    }

    static Optional<DateOrder> order(DatasetContract contract) {
        return contract.series().flatMap(SeriesRules::dateOrder).map(order -> DateOrder.valueOf(order.name()));
    }

    private static String parameter(DateSource source) {
        return "landfall.date." + source.name().toLowerCase(Locale.ROOT);
    }

    static Optional<LocalDateTime> unasked(List<DatedText> texts, Map<String, String> answers) {
        try {
            return dates(texts, new Decisions(answers, Decisions.Asker.WAIT)).stream()
                    .max(Comparator.naturalOrder());
        } catch (UnreadableFileException e) {
            return Optional.empty(); // landing asks or refuses
        }
    }

    private static List<LocalDateTime> dates(List<DatedText> texts, Decisions decisions)
            throws UnreadableFileException {
        List<LocalDateTime> dates = new ArrayList<>();
        for (DatedText text : texts) {
            dates.add(text.date(decisions));
        }
        return dates;
    }

    /** One text for the file, or one for each of its tables. */
    static List<DatedText> texts(
            DateSource source,
            String path,
            Optional<DateOrder> order,
            Optional<TableLayout> layout,
            Map<String, String> parameters) {
        return switch (source) {
            case ROWS, MODIFIED -> List.of();
            case FILE, FOLDER -> List.of(DatedText.ofPath(source, path, order));
            case TITLE -> List.of(title(parameters));
            case SHEET ->
                layout.map(found -> found.tables().stream()
                                .map(table ->
                                        new DatedText(source, table.syntax().sheet()))
                                .toList())
                        .orElseGet(() -> List.of(new DatedText(source, "")));
        };
    }

    /** The title lines that have a date. */
    private static DatedText title(Map<String, String> parameters) {
        return new DatedText(
                DateSource.TITLE,
                titleLines(parameters).stream()
                        .filter(line -> new DatedText(DateSource.TITLE, line).hasDate())
                        .collect(Collectors.joining("\n")));
    }

    static List<String> titleLines(Map<String, String> parameters) {
        return new TreeMap<>(parameters)
                .entrySet().stream()
                        .filter(line -> line.getKey().startsWith(TITLE))
                        .map(line -> line.getKey().substring(TITLE.length()).replaceFirst("^\\d+'*$", "") + ": "
                                + line.getValue())
                        .toList();
    }
}
