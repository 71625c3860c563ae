package io.landfall.bot.page.form;

import io.javalin.http.Context;
import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.state.table.QueryWatch;
import io.landfall.bot.state.table.RowsDatabase;
import io.landfall.bot.state.totals.DatasetRemarks;
import io.landfall.bot.state.totals.PublishedFigures;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.plan.PlanTable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The figures of a report's plan, from PostgreSQL, which answers faster than a report is made. */
public record PlanPreview(PlanTable table, List<String> choices, List<Message> warnings) {
    /** The rows of a query that a document can show. */
    public static final int MAX_LINES = 20_000;

    private static final int MAX_OFFERED = 500;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Calculates a checked plan for fixed days, as long as the browser waits; empty if there are no rows. */
    static Optional<PlanPreview> read(
            RowsDatabase database,
            DatasetRemarks remarks,
            Context context,
            DatasetContract contract,
            ReportPlan plan,
            List<Figure> figures,
            Days days)
            throws SQLException, IOException {
        try (Connection connection = database.connect(TIMEOUT)) {
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
            try (watch) {
                Queries queries = new Queries(connection);
                Optional<PublishedTable> rows = PublishedTable.find(queries, contract);
                if (rows.isEmpty()) {
                    return Optional.empty();
                }
                PublishedFigures source = new PublishedFigures(queries, contract, days, Optional.empty());
                PlanTable table = PlanTable.of(plan, contract, figures, source);
                List<String> choices = plan.filter()
                        .map(ReportPlan.Filter::column)
                        .filter(column -> !column.equals(ReportPlan.LINE))
                        .map(column -> source.values(column, MAX_OFFERED))
                        .orElse(table.choices());
                if (table.groups().isEmpty() && choices.isEmpty()) {
                    return Optional.empty();
                }
                List<Message> warnings = warnings(plan.withSendersOf(contract), contract, table);
                List<String> columns = figures.stream()
                        .flatMap(figure -> figure.columns().stream())
                        .distinct()
                        .toList();
                warnings.addAll(remarks.on(rows.get(), Optional.empty(), days, columns));
                return Optional.of(new PlanPreview(table, choices, warnings));
            }
        }
    }

    private static List<Message> warnings(ReportPlan plan, DatasetContract contract, PlanTable table) {
        List<Message> warnings = new ArrayList<>(table.notes());
        plan.filter()
                .ifPresent(filter -> filter.values().stream()
                        .filter(value -> !value.isEmpty() && !table.choices().contains(value))
                        .forEach(value -> warnings.add(Message.of("figures.no-such-value")
                                .with("value", value)
                                .with("column", ReportPlan.titleOf(filter.column(), contract)))));
        if (TotalRules.of(contract).isSnapshots()) {
            warnings.add(Message.of("totals.snapshots"));
        }
        return warnings;
    }
}
