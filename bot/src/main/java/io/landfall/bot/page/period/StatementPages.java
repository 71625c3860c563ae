package io.landfall.bot.page.period;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/** The statement of a period, or of all time, as a part that pages load behind themselves. */
public final class StatementPages implements WebFeature {
    private final Datasets datasets;
    private final PeriodStatements statements;

    public StatementPages(Datasets datasets, PeriodStatements statements) {
        this.datasets = datasets;
        this.statements = statements;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/statement", this::show);
    }

    private void show(Context context) {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        Days days = Days.of(day(context, "from"), day(context, "to"));
        Optional<String> column = Optional.ofNullable(context.queryParam("total"))
                .filter(contract.overview().sums()::contains)
                .or(TotalRules.of(contract)::total);
        PeriodStatements.Stated stated = statements.of(contract, days, column);
        Pages.show(context, "statement/ofPeriod", Map.of("dataset", contract.dataset(), "stated", stated));
    }

    private static Optional<LocalDate> day(Context context, String name) {
        try {
            return Optional.ofNullable(context.queryParam(name)).map(LocalDate::parse);
        } catch (DateTimeParseException e) {
            throw new NotFoundResponse(name + " is not a date");
        }
    }
}
