package io.landfall.bot.status;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.notice.mount.Mounts;
import io.landfall.bot.notice.service.ServiceText;
import io.landfall.bot.notice.service.Services;
import io.landfall.bot.page.server.Visitors;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.event.EventData.ServiceState;
import java.util.List;
import java.util.Set;

/** Sums up the alarms for an uptime monitor. It needs no login, so its answer is one word. */
public final class HealthRoute implements WebFeature {
    private static final String DOWN = "down";

    /** These alarms are about the data of single datasets. */
    private static final Set<String> OF_DATASETS = Set.of("sources", "space");

    private final Database database;

    public HealthRoute(Database database) {
        this.database = database;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get(Visitors.HEALTH, this::answer);
        routes.head(Visitors.HEALTH, this::answer); // Javalin would always answer 200
    }

    private void answer(Context context) {
        String health = database.inTurn(HealthRoute::health);
        context.status(health.equals(DOWN) ? HttpStatus.SERVICE_UNAVAILABLE : HttpStatus.OK)
                .header("Cache-Control", "no-store")
                .result(health + "\n");
    }

    private static String health(Transaction transaction) {
        List<Services.Service> troubled = new Services().troubled(transaction);
        List<Services.Service> alarms = troubled.stream()
                .filter(alarm -> !alarm.name().startsWith(ServiceText.FILES) && !OF_DATASETS.contains(alarm.name()))
                .toList();
        MountState inbox =
                new Mounts().current(transaction).map(Mounts.Mount::state).orElse(MountState.LIVE);
        if (inbox != MountState.LIVE || alarms.stream().anyMatch(HealthRoute::stopsWork)) {
            return DOWN;
        }
        return alarms.isEmpty() ? "ok" : "warning";
    }

    private static boolean stopsWork(Services.Service alarm) {
        return alarm.state() == ServiceState.DOWN
                || alarm.name().equals("job")
                || alarm.name().startsWith(ServiceText.PROCESS);
    }
}
