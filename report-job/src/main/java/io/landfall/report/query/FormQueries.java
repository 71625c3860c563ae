package io.landfall.report.query;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.ChartFile;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFile.Option;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.report.document.TimeChart;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.ledger.OtherDatasets;
import io.landfall.report.plan.PlanResult;
import io.landfall.report.query.source.Coverage;
import io.landfall.report.query.source.ReportRemarks;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.figure.FigureSource;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.AnalysisException;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;

/**
 * The queries of a form in a Spark session of their own. Each is a view for the others; none runs before the template
 * wants its rows.
 */
public final class FormQueries implements Results {
    private static final int MOST_ROWS = 20_000;
    private static final int MOST_KEPT_COLUMNS = 30;
    private static final String BEFORE = "SELECT * FROM (\n";

    /** The reasons of remarks that only explain. Any other says that figures are incomplete or in doubt. */
    private static final Set<String> EXPLANATIONS =
            Set.of("replaced", "earlier", "compared", "corrected", "moved", "zone");

    private final SparkSession spark;
    private final ReportSource source;
    private final ReportTables tables;
    private final Map<String, Object> options = new HashMap<>();
    private final Map<String, Dataset<Row>> views = new HashMap<>();
    private final Set<String> registered = new HashSet<>();
    private final Map<String, ResultTable> results = new HashMap<>();
    private Optional<List<DatasetContract>> givenDatasets = Optional.empty();
    private final Map<String, TimeChart> chartsOfMarks = new HashMap<>();
    private final Set<Message> warnings = new LinkedHashSet<>();
    private final List<Message> explanations = new ArrayList<>();
    private boolean warnsOfFiles;

    /** Present for a form with marks: the remarks that it shows itself. */
    private Optional<List<String>> placedRemarks = Optional.empty();

    /**
     * Prepares the queries of a report.
     *
     * @param shared session whose settings and threads are used
     * @param root HDFS root; the paths of parts are relative to it
     */
    public FormQueries(SparkSession shared, Path root, ReportSource source) {
        this(shared, root, source, List.of());
    }

    /** The same for a revision, with the sentences that say what has moved. */
    public FormQueries(SparkSession shared, Path root, ReportSource source, List<Message> moved) {
        this.spark = QuerySession.open(shared, source.sealed());
        QuerySession.willRead(spark, source.contract(), source.contenders());
        this.source = source;
        this.tables = new ReportTables(spark, root, source, moved);
        source.form().file().options().forEach((name, option) -> options.put(name, option(name, option)));
    }

    private Object option(String name, Option option) {
        String text = source.binding().options().getOrDefault(name, option.standard());
        if (option.type() != Kind.NUMBER) {
            return text;
        }
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException e) {
            throw new ReportRefusedException(
                    Message.of("report.option-no-number")
                            .with("dataset", source.contract().dataset())
                            .with("option", name)
                            .with("value", text),
                    e);
        }
    }

    @Override
    public synchronized ResultTable result(String name) {
        if (name.startsWith(CHART)) {
            return points(name.substring(CHART.length()));
        }
        ResultTable known = results.get(name);
        if (known == null) {
            known = computed(name, view(name))
                    .orElseThrow(() -> new ReportRefusedException(
                            Message.of("report.many-rows").with("query", name).with("max", MOST_ROWS)));
        }
        return known;
    }

    /**
     * Runs a query, also if its rows are too many for a document.
     *
     * @throws ReportRefusedException if it has a mistake
     */
    public synchronized void run(String name) {
        if (!results.containsKey(name)) {
            computed(name, view(name));
        }
    }

    @Override
    public boolean hasDates() {
        return !source.hasUndatedTimes();
    }

    @Override
    public boolean isElapsed() {
        return source.isElapsed();
    }

    /** Calculates figures for the report's days and files. */
    public FigureSource figures() {
        return tables.figures();
    }

    /** Reads the contracts in force. A figure must get only those that its author may see. */
    public List<DatasetContract> datasets() {
        return givenDatasets.orElseGet(tables.figures()::datasets);
    }

    /** Lets figures read other datasets through these. */
    public void useOthers(OtherDatasets others) {
        tables.figures().use(others);
    }

    /** Takes these for the {@link #datasets}, and not the contracts below the root. */
    public void useDatasets(List<DatasetContract> contracts) {
        givenDatasets = Optional.of(contracts);
    }

    @Override
    public Optional<TimeChart> ofMark(String name) {
        return Optional.ofNullable(chartsOfMarks.get(name));
    }

    /** Adds a result that was calculated without a query. */
    public synchronized void add(ResultTable result) {
        results.put(result.name(), result);
    }

    /** Adds the chart of a mark. */
    public void add(String name, TimeChart chart) {
        chartsOfMarks.put(name, chart);
    }

    /** Adds a sentence to the {@link #warnings}. */
    public synchronized void addWarning(Message remark) {
        warnings.add(remark);
    }

    /** Adds those about missing, failed and amber files, and about rejected rows. */
    public synchronized void warnOfFiles() {
        result("warnings").rows().forEach(row -> addWarning(Message.text(row.getString(1))));
        warnsOfFiles = true;
    }

    /** Why figures are incomplete or in doubt, for a form that has no place for it. */
    public synchronized List<String> warnings() {
        return warnings.stream().map(warning -> warning.in(source.language())).toList();
    }

    ReportRows rows() {
        return tables.rows();
    }

    /** The days of its rows, which may be fewer than were asked for; empty if they have none. */
    public synchronized Optional<Days> daysOfRows() {
        List<LocalDate> days = source.hasTime() ? tables.present() : List.of();
        return days.isEmpty() ? Optional.empty() : Optional.of(new Days(source.periodStart(days.get(0)), days.get(1)));
    }

    /** Where its files are stored. */
    public HadoopFiles hdfs() throws IOException {
        return tables.hdfs();
    }

    /** Which rows the results so far depend on. */
    public synchronized Optional<Coverage> coverage() {
        return tables.coverage();
    }

    /** A sentence for each kind of stored rows that the report does not count, and each remark on its totals. */
    public synchronized List<Message> remarks() {
        return tables.omitted().stream()
                .filter(omitted -> !isAmongWarnings(omitted))
                .map(ReportRows.Omitted::remark)
                .toList();
    }

    /** The warnings name each file, but a doubt may also come from a file of another period. */
    private boolean isAmongWarnings(ReportRows.Omitted omitted) {
        return warnsOfFiles
                && List.of("amber", "waiting").contains(omitted.reason())
                && source.files().all().stream()
                        .filter(file -> omitted.remark().english().contains(file.name()))
                        .allMatch(file -> warnings().stream().anyMatch(warning -> warning.contains(file.label())));
    }

    /** Adds a remark that explains a figure, and puts none in doubt. */
    public synchronized void addExplanation(Message remark) {
        explanations.add(remark);
    }

    /** The warnings, and then the remarks for which the form has read no table. */
    public synchronized List<String> unreadRemarks() {
        List<Message> unread = new ArrayList<>(warnings);
        unread.addAll(views.containsKey(ReportTables.OMITTED) ? List.of() : remarks());
        unreadRejects().ifPresent(unread::add);
        unread.addAll(explanations);
        return unread.stream()
                .distinct()
                .map(remark -> remark.in(source.language()))
                .toList();
    }

    private Optional<Message> unreadRejects() {
        return Stream.of("files", "rejects", "warnings").anyMatch(views::containsKey)
                ? Optional.empty()
                : new ReportRemarks(source, List.of()).rejected();
    }

    /** Whether the figures so far are incomplete or in doubt. */
    public synchronized boolean isInDoubt() {
        return !warnings.isEmpty()
                || unreadRejects().isPresent()
                || tables.omitted().stream().anyMatch(omitted -> !EXPLANATIONS.contains(omitted.reason()));
    }

    /** Says that the form is a page to sign, which has room only for these remarks. */
    public synchronized void placeRemarks(List<String> shown) {
        placedRemarks = Optional.of(shown);
    }

    /** What must be added to the form after it is filled. */
    public synchronized FormRemarks formRemarks() {
        List<String> texts = new ArrayList<>(unreadRemarks());
        if (placedRemarks.isEmpty()) {
            return FormRemarks.atEnd(texts);
        }
        texts.removeAll(placedRemarks.get());
        return new FormRemarks(
                Optional.of(Message.of("own-form.in-doubt")).filter(any -> isInDoubt()),
                texts,
                Optional.of(Message.of("own-form.remarks")));
    }

    /** Some mistakes show only when Spark computes rows; they are named with their file like the others. */
    private <T> T running(String query, Supplier<T> action) {
        try {
            return action.get();
        } catch (Exception e) { // Spark also throws undeclared checked exceptions
            refuseMistake(query, e);
            throw e;
        }
    }

    private void refuseMistake(String query, Exception failure) {
        Optional<Throwable> mistake = QueryFailure.mistake(failure);
        if (mistake.isPresent()) {
            String why = QueryFailure.summary(String.valueOf(mistake.get().getMessage()));
            throw new ReportRefusedException(
                    Message.text(source.form().folder().resolve(query + ".sql") + ": " + why), failure);
        }
    }

    private ResultTable points(String chart) {
        ResultTable known = results.get(CHART + chart);
        if (known == null) {
            ChartFile file = chart(chart);
            Dataset<Row> data = view(file.data());
            known = running(
                    file.data(),
                    () -> file.kind() == ChartFile.Kind.DISTRIBUTION
                            ? Distribution.of(CHART + chart, data, file)
                            : ChartPoints.of(CHART + chart, data, file, source.isRecording()));
            results.put(CHART + chart, known);
        }
        return known;
    }

    @Override
    public ChartFile chart(String name) {
        ChartFile chart = source.form().file().charts().get(name);
        if (chart == null) {
            throw new ReportRefusedException(Message.of("report.unknown-chart")
                    .with("chart", name)
                    .with("charts", source.form().file().charts().keySet()));
        }
        return chart;
    }

    /**
     * A query or table.
     *
     * @throws ReportRefusedException if there is none, or its SQL has a mistake
     */
    public synchronized Dataset<Row> view(String name) {
        return view(name, new LinkedHashSet<>());
    }

    private Dataset<Row> view(String name, Set<String> waiting) {
        Dataset<Row> known = views.get(name);
        if (known != null) {
            return known;
        }
        if (!waiting.add(name)) {
            throw new ReportRefusedException(Message.of("report.query-cycle")
                    .with("form", source.form().name())
                    .with("queries", waiting));
        }
        String sql = source.form().queries().get(name);
        Dataset<Row> made = sql == null ? table(name, waiting) : query(name, sql, waiting);
        keep(name, made);
        waiting.remove(name);
        return made;
    }

    private void keep(String name, Dataset<Row> view) {
        views.put(name, view);
        registered.remove(name);
    }

    /** Lets SQL read a view. That takes as long as a small query, and most views are only read by the template. */
    private void register(String name) {
        if (registered.add(name)) {
            Objects.requireNonNull(views.get(name)).createOrReplaceTempView("`" + name + "`");
        }
    }

    private Dataset<Row> table(String name, Set<String> waiting) {
        if (Set.of("readings", "files", "completeness", "completeness_by_file", "expected", "report")
                .contains(name)) {
            view("rows", waiting);
            register("rows");
        }
        if (name.equals(PlanResult.TABLE) && Files.exists(source.form().folder().resolve(PlanResult.FILE))) {
            return PlanResult.of(spark, source.form().folder(), source.contract(), datasets(), figures());
        }
        return tables.table(name)
                .orElseThrow(() -> new ReportRefusedException(Message.of("report.unknown-query")
                        .with("form", source.form().name())
                        .with("name", name)
                        .with("dataset", source.contract().dataset())
                        .with("queries", source.form().queries().keySet())
                        .with("tables", ReportTables.names(source))));
    }

    /** In brackets, so that nothing but a query is accepted. */
    private Dataset<Row> query(String name, String sql, Set<String> waiting) {
        List<String> words = List.of(sql.toLowerCase(Locale.ROOT).split("\\W+", -1));
        views.keySet().stream()
                .filter(view -> words.contains(view.toLowerCase(Locale.ROOT)))
                .forEach(this::register);
        while (true) {
            try {
                return analysed(BEFORE + sql + "\n)");
            } catch (AnalysisException e) {
                String missing = e.getMessageParameters()
                        .getOrDefault("relationName", "")
                        .replace("`", "");
                if (!"TABLE_OR_VIEW_NOT_FOUND".equals(e.getCondition()) || registered.contains(missing)) {
                    throw mistake(source.form(), name, e);
                }
                boolean isNew = !views.containsKey(missing);
                Dataset<Row> needed = view(missing, waiting);
                if (isNew
                        && source.form().queries().containsKey(missing)
                        && needed.columns().length <= MOST_KEPT_COLUMNS) {
                    computed(missing, needed);
                }
                register(missing);
            } catch (RuntimeException e) { // some constants are evaluated during the analysis
                refuseMistake(name, e);
                throw e;
            }
        }
    }

    /**
     * The rows of a query, if they are few. Other queries read them from now on instead of computing them again.
     */
    private Optional<ResultTable> computed(String name, Dataset<Row> query) {
        List<Row> rows = running(name, () -> query.limit(MOST_ROWS + 1).collectAsList());
        if (rows.size() > MOST_ROWS) {
            return Optional.empty();
        }
        keep(name, spark.createDataFrame(rows, query.schema()));
        ResultTable result = new ResultTable(
                name, List.of(query.columns()), Explanations.inWords(rows, query.schema(), source.language()));
        results.put(name, result);
        return Optional.of(result);
    }

    /** Spark throws the exception without declaring it. */
    private Dataset<Row> analysed(String sql) throws AnalysisException {
        return spark.sql(sql, options);
    }

    private static ReportRefusedException mistake(FormFolder form, String name, AnalysisException e) {
        String line = e.line().isDefined() ? ":" + (((Number) e.line().get()).intValue() - 1) : "";
        String message = QueryFailure.summary(e.message());
        return new ReportRefusedException(
                Message.text(form.folder().resolve(name + ".sql") + line + ": " + message), e);
    }
}
