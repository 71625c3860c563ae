package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.dataset.DatasetContract;
import java.util.Optional;

/** Finds the dataset that the path of a request is about. */
public record RouteDataset(Database database) {
    private static final String DATASET = "{dataset}";
    private static final String FILE = "/files/{key}";
    private static final String REPORT = "/reports/{id}";

    /** Whether a route names a dataset, a file or a report. */
    static boolean isNamedBy(String route) {
        return route.contains(DATASET) || route.startsWith(FILE) || route.startsWith(REPORT);
    }

    /** The contract of the dataset in the path; "not found" if there is none. */
    public static DatasetContract contract(Datasets datasets, Context context) {
        return datasets.contract(context.pathParam("dataset")).orElseThrow(NotFoundResponse::new);
    }

    /** Empty if the path names none, or an unknown file or report. */
    public Optional<String> of(Context context) {
        String route = WebServer.route(context);
        if (route.contains(DATASET)) {
            return Optional.of(context.pathParam("dataset"));
        }
        if (route.startsWith(FILE)) {
            return find("select dataset from landed_file where file_key = ?", context.pathParam("key"));
        }
        return route.startsWith(REPORT)
                ? find("select dataset from report where report_id = ?", context.pathParam("id"))
                : Optional.empty();
    }

    private Optional<String> find(String sql, String key) {
        return database.inTransaction(transaction -> transaction.first(sql, row -> row.getString(1), key));
    }
}
