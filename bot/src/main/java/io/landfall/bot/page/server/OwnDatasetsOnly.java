package io.landfall.bot.page.server;

import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.NotFoundResponse;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.person.Person;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps people who are limited to some datasets away from all others. A route is closed to them unless its path names a dataset,
 * a file or a report of theirs, or it is listed here. So a new route shows them nothing by accident.
 */
final class OwnDatasetsOnly {
    /** These show no dataset, or leave out those of others themselves. */
    private static final Set<String> FOR_ALL = Set.of(
            "/",
            "/files",
            "/questions",
            "/datasets",
            "/reports",
            "/changes",
            "/commands/{id}",
            "/language/{language}",
            "/manual",
            "/manual/<path>",
            "/account",
            "/account/password",
            "/account/logins/{id}/end");

    private final Database database;

    OwnDatasetsOnly(Database database) {
        this.database = database;
    }

    /** What belongs to others gets the same answer as what does not exist. */
    void check(Context context) {
        Person person = Visitors.of(context);
        if (person.seesAll()) {
            return;
        }
        boolean namesOthers = Stream.of("dataset", "into")
                .flatMap(name -> context.queryParams(name).stream())
                .anyMatch(dataset -> !dataset.isEmpty() && !person.sees(dataset));
        String route = WebServer.route(context);
        if (namesOthers
                || !(FOR_ALL.contains(route)
                        || dataset(context, route).filter(person::sees).isPresent())) {
            throw new NotFoundResponse();
        }
    }

    private Optional<String> dataset(Context context, String route) {
        if (!RouteDataset.isNamedBy(route)) {
            throw new ForbiddenResponse(Pages.texts(context).get("account.limited"));
        }
        return new RouteDataset(database).of(context);
    }
}
