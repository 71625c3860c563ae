package io.landfall.report.marks;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.LimitWords;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.ChannelPoints;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.source.FileParameters;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.mark.FormMark;
import io.landfall.totals.mark.MarkValues;
import io.landfall.totals.mark.MarkWord;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** Calculates the values of a form's marks. All figures of a table are read together. */
final class MarkResults {

    /** The column of {@link MarkTable#ONCE} with the title of the document. */
    static final String TITLE = "_title";

    private static final String LINE_TO_WRITE_ON = "_".repeat(12);
    private static final int MAX_FORMATTED_DECIMALS = 6;

    /** About a third of a page. */
    private static final int MAX_REMARKS_LENGTH = 1_000;

    private final ReportSource source;
    private final FormQueries queries;
    private final Predicate<WrittenMark> isUnrounded;
    private final Map<String, LedgerEntry> files;
    private final MarkValues values;
    private Optional<String> remarks = Optional.empty();

    MarkResults(ReportSource source, FormQueries queries, Predicate<WrittenMark> isUnrounded) {
        this.source = source;
        this.queries = queries;
        this.isUnrounded = isUnrounded;
        this.files = source.sealed().stream().collect(Collectors.toMap(SourceFile::id, SourceFile::entry));
        ResultTable about = queries.result("report");
        Optional<Days> days = !source.isUndated()
                        && about.value(0, "from_day") instanceof LocalDate first
                        && about.value(0, "to_day") instanceof LocalDate last
                ? Optional.of(new Days(source.extent().from().orElse(source.periodStart(first)), last))
                : Optional.empty();
        this.values = new MarkValues(
                source.contract(),
                source.language(),
                days,
                queries.view("run_verdicts").collectAsList().stream()
                        .map(this::fileOf)
                        .toList(),
                () -> queries.view("run_limits").collectAsList().stream()
                        .map(this::judged)
                        .toList());
    }

    /** What the marks of one row show: some files, one limit, the keys of its groups, and the figures by their marks. */
    private record Line(
            MarkValues files, Map<MarkWord, Object> limit, Map<String, String> keys, Map<String, Value> figures) {}

    void add(ReportName name, List<MarkTable> tables) {
        boolean isRecording = Recording.of(source.contract()).isPresent();
        MarkWord subject =
                values.files().size() == 1 && source.extent().files().isPresent() ? MarkWord.FILE : MarkWord.PERIOD;
        String whole = values.of(new FormMark.Fact(subject))
                .map(String::valueOf)
                .map(text -> isRecording && subject == MarkWord.FILE ? name.ofRun(text) : name.about(text))
                .orElse(name.title());
        Map<MarkTable, List<Line>> lines = new LinkedHashMap<>();
        tables.forEach(table -> lines.put(table, lines(table)));
        lines.forEach((table, own) -> add(whole, table, own));
        if (isRecording) {
            ResultTable summary = queries.result("run_summary");
            Stream.of("outdated", "doubts")
                    .flatMap(column -> Message.text(String.valueOf(summary.value(0, column))).ifAny().stream())
                    .forEach(queries::addWarning);
            List<String> parameters = parameters(tables);
            warnOfParameters(parameters);
            addOtherItems(parameters);
        } else {
            queries.warnOfFiles();
        }
        tables.stream()
                .flatMap(table -> table.marks().stream())
                .flatMap(mark -> mark.as(FormMark.Calculated.class))
                .flatMap(calculated -> calculated.figure().notes().stream())
                .forEach(queries::addExplanation);
        // The remarks are known only now, since each figure may add one.
        List<MarkTable> withRemarks = tables.stream()
                .filter(table -> table.marks().stream().anyMatch(mark -> mark.is(MarkWord.REMARKS)))
                .toList();
        queries.placeRemarks(withRemarks.isEmpty() ? List.of() : showRemarks());
        withRemarks.forEach(table -> add(whole, table, lines.getOrDefault(table, List.of())));
    }

    private static List<String> parameters(List<MarkTable> tables) {
        return tables.stream()
                .flatMap(table -> table.marks().stream())
                .flatMap(mark -> mark.as(FormMark.Parameter.class))
                .map(FormMark.Parameter::name)
                .toList();
    }

    /** A form with marks for two conclusions must not hide a third one. */
    private void addOtherItems(List<String> names) {
        for (LedgerEntry run : values.files()) {
            new Parameters(run.parameters())
                    .otherItems(names)
                    .forEach((list, items) -> queries.addExplanation(Message.of("run-report.of-run")
                            .with("file", run.file().name())
                            .with(
                                    "problem",
                                    Message.of("parameter.other-items")
                                            .with("name", list)
                                            .with("items", items))));
        }
    }

    /** A run that is older than the form has no note on what the form needs. */
    private void warnOfParameters(List<String> names) {
        ExpectedParameters expected = ExpectedParameters.of(
                        source.contract(),
                        names.stream().map(FormulaText::bracketed).toList())
                .only(names);
        for (LedgerEntry run : values.files()) {
            List<String> missing = new ArrayList<>(expected.missing(run.parameters()));
            run.codedNotes().forEach(note -> missing.removeAll(ExpectedParameters.missingIn(note)));
            if (!missing.isEmpty()) {
                queries.addWarning(Message.of("run-report.of-run")
                        .with("file", run.file().name())
                        .with("problem", Message.of("parameter.missing").with("names", missing)));
            }
        }
    }

    /** Returns the remarks that the mark shows: all, or none if they would be cut. */
    private List<String> showRemarks() {
        List<String> all = queries.unreadRemarks();
        String joined = String.join(" ", all);
        boolean fits = joined.length() <= MAX_REMARKS_LENGTH;
        remarks = Optional.of(fits ? joined : Message.of("own-form.see-remarks").in(source.language()))
                .filter(text -> !text.isEmpty());
        return fits ? all : List.of();
    }

    private void add(String title, MarkTable table, List<Line> lines) {
        List<Row> rows = new ArrayList<>();
        for (Line line : lines) {
            Stream<?> cells = table.marks().stream()
                    .map(mark -> value(mark, line, rows.size() + 1)
                            .map(value -> formatted(mark, value))
                            .orElse(null));
            rows.add(RowFactory.create(Stream.concat(Stream.of(title), cells).toArray()));
        }
        queries.add(new ResultTable(
                table.name(),
                Stream.concat(Stream.of(TITLE), table.marks().stream().map(WrittenMark::name))
                        .toList(),
                rows));
    }

    private List<Line> lines(MarkTable table) {
        if (table.isOfLimits()) {
            return values.limits().get().stream()
                    .map(limit -> new Line(values.ofFile(limit.file()), limit.values(), Map.of(), Map.of()))
                    .toList();
        }
        Map<String, Figure> figures = new LinkedHashMap<>();
        table.marks()
                .forEach(mark -> mark.as(FormMark.Calculated.class)
                        .forEach(calculated -> figures.put(mark.name(), calculated.figure())));
        List<String> groups = table.groups();
        if (groups.isEmpty()) {
            List<Value> totals = figures.isEmpty()
                    ? List.of()
                    : queries.figures()
                            .read(List.copyOf(figures.values()), groups)
                            .total();
            return List.of(new Line(values, Map.of(), Map.of(), paired(figures.keySet(), totals)));
        }
        figures.put(
                "", Figure.parse("COUNT()", source.contract(), List.of())); // finds the groups of a row without figures
        List<Line> lines = new ArrayList<>();
        for (FigureTable.Line line :
                queries.figures().read(List.copyOf(figures.values()), groups).by(groups)) {
            Map<String, String> keys = paired(groups, line.keys());
            String file = keys.get(FigureTable.FILE);
            lines.add(new Line(
                    file == null ? values : values.ofFile(file),
                    Map.of(),
                    keys,
                    paired(figures.keySet(), line.values())));
        }
        Recording.of(source.contract()).ifPresent(run -> orderPhases(run, groups, lines));
        if (groups.get(0).equals(FigureTable.FILE)) { // their keys are hashes
            List<String> order =
                    values.files().stream().map(file -> file.file().key()).toList();
            lines.sort(Comparator.comparingInt(line -> order.indexOf(line.keys().get(FigureTable.FILE))));
        }
        return Collections.unmodifiableList(lines);
    }

    /** Phases stand in the order of time: that of their run, or else of the first run that has them. */
    private void orderPhases(Recording run, List<String> groups, List<Line> lines) {
        List<String> columns = Stream.concat(
                        run.phase().stream(),
                        source.contract().evaluation().phases().stream().map(Phases::column))
                .toList();
        int at = (int)
                groups.stream().takeWhile(group -> !columns.contains(group)).count();
        if (at == groups.size()) {
            return;
        }
        Map<String, List<String>> ofRuns = new HashMap<>();
        ChannelPoints.inOrderOfTime(queries, groups.get(at))
                .forEach((id, phases) ->
                        ofRuns.put(Objects.requireNonNull(files.get(id)).file().key(), phases));
        Function<Line, List<String>> outer =
                line -> groups.subList(0, at).stream().map(line.keys()::get).toList();
        List<List<String>> outerOrder = lines.stream().map(outer).distinct().toList();
        lines.sort(Comparator.comparing(outer.andThen(outerOrder::indexOf))
                .thenComparingLong(line -> line.files().files().stream()
                        .flatMap(file -> ofRuns.getOrDefault(file.file().key(), List.of()).stream())
                        .takeWhile(phase -> !phase.equals(line.keys().get(groups.get(at))))
                        .count()));
    }

    /** A value as it is shown without a format, and the number or time that a format writes. */
    private record Rounded(Object shown, Object exact) {}

    private Object formatted(WrittenMark mark, Object value) {
        Rounded both = value instanceof Rounded rounded ? rounded : new Rounded(value, value);
        if (mark.format().isEmpty()) {
            return both.shown();
        }
        Object exact =
                both.exact() instanceof LocalDateTime time && !queries.hasDates() ? time.toLocalTime() : both.exact();
        Optional<String> written = mark.format().get().write(exact, source.language());
        if (written.isEmpty()) {
            queries.addExplanation(Message.of("own-form.format-unfit").with("mark", mark.inner()));
        }
        return written.isPresent() ? written.get() : both.shown();
    }

    private static <T> Map<String, T> paired(Collection<String> names, List<T> values) {
        Map<String, T> pairs = new HashMap<>();
        names.forEach(name -> pairs.put(name, values.get(pairs.size())));
        return pairs;
    }

    private Optional<?> value(WrittenMark mark, Line line, int number) {
        FormMark meaning = mark.meaning().orElse(null);
        if (meaning instanceof FormMark.Calculated) {
            return figure(mark, line.figures().getOrDefault(mark.name(), Value.NONE));
        }
        if (mark.is(MarkWord.REMARKS)) {
            return remarks;
        }
        if (meaning instanceof FormMark.EachLimit limit) {
            return Optional.ofNullable(line.limit().get(limit.word()));
        }
        if (meaning instanceof FormMark.Each each) {
            return Optional.of(values.nameOf(each.group(), line.keys().getOrDefault(each.group(), "")));
        }
        if (meaning instanceof FormMark.Fact fact && fact.word().field().isPresent()) {
            String text =
                    new FileParameters(source).fieldText(fact.word().field().get());
            return Optional.of(text.isEmpty() ? LINE_TO_WRITE_ON : text);
        }
        try {
            if (meaning instanceof FormMark.Parameter parameter
                    && isUnrounded.test(mark)
                    && line.files().number(parameter).isPresent()) {
                return line.files().number(parameter);
            }
            return mark.is(MarkWord.ROW_NUMBER)
                    ? Optional.of(number)
                    : mark.meaning().flatMap(line.files()::of);
        } catch (FormulaException e) { // two companions of a file differ in a parameter
            return figure(mark, new Value.Missing(e.mistake().message()));
        }
    }

    /** The reason why a figure has no value is among the warnings. */
    private Optional<?> figure(WrittenMark mark, Value value) {
        if (value instanceof Value.Number number) {
            return Optional.of(new Rounded(
                    isUnrounded.test(mark) ? number.value() : withItsDigits(number.shown()), number.value()));
        }
        if (value instanceof Value.Time time) {
            return values.text(value).map(text -> new Rounded(text, time.value()));
        }
        if (value instanceof Value.Missing missing && !value.equals(Value.NONE)) {
            queries.addWarning(
                    Message.of("own-form.no-value").with("mark", mark.inner()).with("reason", missing.why()));
        }
        return values.text(value);
    }

    /** The fillers take a number with many decimals for a quotient, and would round it again. */
    private Object withItsDigits(BigDecimal number) {
        return number.scale() <= MAX_FORMATTED_DECIMALS
                ? number.setScale(Math.max(0, number.scale()))
                : number.toPlainString().replace('.', source.language().equals("ru") ? ',' : '.');
    }

    private LedgerEntry fileOf(Row row) {
        return Objects.requireNonNull(files.get(row.<String>getAs(CuratedRows.FILE_ID)));
    }

    /** From a row of {@code run_limits}. */
    private MarkValues.Judged judged(Row limit) {
        Map<MarkWord, Object> shown = new EnumMap<>(MarkWord.class);
        shown.put(
                MarkWord.LIMIT_QUANTITY,
                (values.files().size() > 1 ? limit.getAs("file") + ": " : "") + limit.getAs("channel"));
        shown.put(MarkWord.LIMIT_REQUIREMENT, limit.getAs("demand"));
        shown.put(MarkWord.LIMIT_VERDICT, limit.getAs("shown"));
        number(limit, "worst")
                .ifPresent(worst -> shown.put(
                        MarkWord.LIMIT_MEASURED,
                        new Rounded(
                                withItsDigits(worst.setScale(digitsOf(worst, limit), RoundingMode.HALF_UP)), worst)));
        number(limit, "measured_share")
                .ifPresent(share -> shown.put(
                        MarkWord.LIMIT_COVERAGE,
                        new Rounded(
                                Message.of("own-form.percent")
                                        .with("value", share.movePointRight(2))
                                        .in(source.language()),
                                share)));
        number(limit, "longest_gap_s").ifPresent(gap -> shown.put(MarkWord.LIMIT_GAP, seconds(gap)));
        Object time = limit.getAs("worst_at");
        if (time != null) {
            shown.put(
                    MarkWord.LIMIT_TIME,
                    queries.isElapsed() && time instanceof LocalDateTime at
                            ? seconds(BigDecimal.valueOf(
                                    ChronoUnit.MICROS.between(LocalDate.EPOCH.atStartOfDay(), at), 6))
                            : time);
        }
        return new MarkValues.Judged(
                fileOf(limit).file().key(),
                limit.getAs("column_name"),
                Objects.toString(limit.getAs("phase"), ""),
                shown);
    }

    /** No more than the same value has as a figure, unless it would then read as on the other side of a bound. */
    private static int digitsOf(BigDecimal worst, Row limit) {
        LimitWords bounds = new LimitWords(
                Optional.ofNullable(limit.<Double>getAs("at_least")),
                Optional.ofNullable(limit.<Double>getAs("at_most")),
                0,
                Optional.empty(),
                Optional.empty());
        return Math.min(
                limit.<Integer>getAs("worst_digits"),
                bounds.digitsOf(
                        worst.doubleValue(), new Value.Number(worst).shown().scale()));
    }

    private static Optional<BigDecimal> number(Row row, String column) {
        return Optional.ofNullable(row.<Double>getAs(column))
                .map(value -> BigDecimal.valueOf(value).stripTrailingZeros());
    }

    private Rounded seconds(BigDecimal value) {
        String shown = Message.of("own-form.seconds")
                .with(
                        "value",
                        value.setScale(MAX_FORMATTED_DECIMALS, RoundingMode.HALF_UP)
                                .stripTrailingZeros())
                .in(source.language());
        return new Rounded(shown, value);
    }
}
