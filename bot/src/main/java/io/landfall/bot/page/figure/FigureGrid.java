package io.landfall.bot.page.figure;

import io.landfall.bot.page.campaign.Published;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.PublishedFigures;
import io.landfall.bot.state.totals.SeenFigures;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.plan.PlanTable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Figures for all rows and the newest months; of a recording, for its newest run. The remarks say what their rows lack. */
public record FigureGrid(List<String> headers, List<Row> rows, List<Message> remarks) {
    private static final int MAX_MONTHS = 5;
    private static final String NEWEST_RUN =
            "SELECT file_id, generation, name FROM landfall.files WHERE dataset = ? AND status = 'sealed' ORDER BY _file DESC LIMIT 1";

    /** A figure, or its part in one currency, unit or line of a form. */
    public record Row(String title, List<Value> values) {}

    /** Reads them from PostgreSQL, if that has all rows. */
    public static Published<FigureGrid> read(
            RowsDatabase database, DatasetRemarks remarks, DatasetContract contract, SeenFigures figures, Texts texts) {
        if (!database.isThere() || !KeptTotals.isPublished(contract)) {
            return Published.none(contract, texts, texts.get("formulas.unpublished"));
        }
        return Published.read(database, contract, Optional.empty(), texts, all -> {
            List<String> columns = figures.figures().stream()
                    .flatMap(figure -> figure.columns().stream())
                    .toList();
            Optional<FileRef> run = Recording.of(contract).isPresent()
                    ? newestRun(all.queries(), contract.dataset())
                    : Optional.empty();
            List<Message> found = remarks.on(all.table(), run, Days.ALL, columns);
            FigureSource source = new PublishedFigures(all.queries(), contract, Days.ALL, run);
            return run.isPresent()
                    ? ofRun(source, run.get(), figures, found)
                    : byMonth(source, contract, figures, found, texts);
        });
    }

    private static Optional<FileRef> newestRun(Queries queries, String dataset) throws SQLException {
        return queries
                .rows(
                        NEWEST_RUN,
                        row -> new FileRef(dataset, row.getString(1), row.getInt(2), row.getString(3)),
                        dataset)
                .stream()
                .findFirst();
    }

    private static FigureGrid ofRun(FigureSource source, FileRef run, SeenFigures figures, List<Message> remarks) {
        List<Value> values = source.read(figures.figures(), List.of()).total();
        return new FigureGrid(
                List.of(run.name()),
                IntStream.range(0, values.size())
                        .mapToObj(i -> new Row(figures.titles().get(i), List.of(values.get(i))))
                        .toList(),
                remarks);
    }

    private static FigureGrid byMonth(
            FigureSource source, DatasetContract contract, SeenFigures figures, List<Message> remarks, Texts texts) {
        String unit = TotalRules.of(contract).form().isPresent() ? FigureTable.LINE : FigureTable.UNIT;
        String month = ReportPlan.TIMES.get(0);
        boolean hasDates = ReportPlan.timeOf(contract).isPresent();
        FigureTable table = source.read(figures.figures(), hasDates ? List.of(unit, month) : List.of(unit));
        List<String> headers = new ArrayList<>(List.of(texts.said(Message.of("figures.all-periods"))));
        List<Map<String, List<Value>>> columns =
                new ArrayList<>(List.of(new LinkedHashMap<>(Map.of("", table.total()))));
        table.by(List.of(unit))
                .forEach(line -> columns.get(0)
                        .put(PlanTable.nameOf(unit, line.keys().get(0), texts.language()), line.values()));
        if (hasDates) {
            List<FigureTable.Line> parts = table.by(List.of(month, unit));
            for (FigureTable.Line whole : newest(table.by(List.of(month)))) {
                Map<String, List<Value>> column = new HashMap<>(Map.of("", whole.values()));
                parts.stream()
                        .filter(part -> part.keys().get(0).equals(whole.keys().get(0)))
                        .forEach(part -> column.put(
                                PlanTable.nameOf(unit, part.keys().get(1), texts.language()), part.values()));
                headers.add(PlanTable.nameOf(month, whole.keys().get(0), texts.language()));
                columns.add(column);
            }
        }
        return new FigureGrid(
                headers,
                IntStream.range(0, figures.parsed().size())
                        .boxed()
                        .flatMap(i -> rows(figures.titles().get(i), i, columns).stream())
                        .toList(),
                remarks);
    }

    private static List<FigureTable.Line> newest(List<FigureTable.Line> months) {
        return months.stream()
                .sorted(Comparator.comparing(line -> line.keys().get(0)))
                .skip(Math.max(0, months.size() - MAX_MONTHS))
                .toList();
    }

    /**
     * One row, or one for each unit if the figure has no value over all of them.
     *
     * @param columns each has the values by unit, and first, without a unit, those over all
     */
    private static List<Row> rows(String title, int figure, List<Map<String, List<Value>>> columns) {
        List<Row> rows = columns.get(0).keySet().stream()
                .map(unit -> new Row(
                        unit.isEmpty() ? title : title + ": " + unit,
                        columns.stream()
                                .map(column -> Optional.ofNullable(column.get(unit))
                                        .map(values -> values.get(figure))
                                        .orElse(Value.NONE))
                                .toList()))
                .toList();
        List<Row> filled = rows.stream()
                .filter(row -> !(row.values().get(0) instanceof Value.Missing))
                .toList();
        return filled.isEmpty() || filled.contains(rows.get(0)) ? rows.subList(0, 1) : filled;
    }
}
