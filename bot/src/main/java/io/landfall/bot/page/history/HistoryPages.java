package io.landfall.bot.page.history;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.totals.changes.ChangeList;
import io.landfall.totals.changes.ListedChange;
import io.landfall.totals.changes.ListedVersion;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the changes of a dataset, and undoes one. */
public final class HistoryPages implements WebFeature {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryPages.class);
    private static final int CHANGES_PER_PAGE = 25;

    private final Datasets datasets;
    private final Histories histories;
    private final LedgerFiles hdfs;
    private final WebCommands commands;

    /** A change, with what people can do now. */
    public record Line(ListedChange change, boolean offersUndo, List<ListedVersion> versions) {}

    public HistoryPages(Datasets datasets, Histories histories, LedgerFiles hdfs, WebCommands commands) {
        this.datasets = datasets;
        this.histories = histories;
        this.hdfs = hdfs;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/history", this::show);
        routes.post(
                "/datasets/{dataset}/history/{change}/undo",
                context -> commands.answerForm(
                        context,
                        Verb.UNDO
                                .with(
                                        Argument.DATASET,
                                        RouteDataset.contract(datasets, context).dataset())
                                .with(Argument.CHANGE, number(context.pathParam("change")))));
    }

    private static long number(String text) {
        if (!text.matches("[1-9][0-9]{0,17}")) {
            throw new NotFoundResponse();
        }
        return Long.parseLong(text);
    }

    private void show(Context context) {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        String dataset = contract.dataset();
        long before = Optional.ofNullable(context.queryParam("before"))
                .map(HistoryPages::number)
                .orElse(Long.MAX_VALUE);
        Map<String, Object> values = new HashMap<>(Map.of("contract", contract, "isFirst", before == Long.MAX_VALUE));
        try {
            long newest = histories.readNewest(dataset, DatasetState::number);
            ChangeList page = ChangeList.read(
                    new History(hdfs, dataset), contract.senders(), Math.min(before, newest + 1), CHANGES_PER_PAGE);
            values.putAll(histories
                    .read(
                            dataset,
                            state -> Map.of(
                                    "lines",
                                    lines(page, state),
                                    "older",
                                    page.older(),
                                    "empty",
                                    ChangeList.whyEmpty(state)))
                    .orElseThrow());
        } catch (IOException e) {
            LOG.warn("the history of {} can't be read: {}", dataset, e.toString());
            context.status(HttpStatus.SERVICE_UNAVAILABLE);
            values.putAll(
                    Map.of("lines", List.of(), "older", Optional.empty(), "empty", Message.of("history.unavailable")));
        }
        Pages.show(context, "history/page", values);
    }

    private static List<Line> lines(ChangeList page, DatasetState state) {
        return page.changes().stream()
                .map(change -> new Line(
                        change,
                        change.offersUndo(state),
                        change.versions().stream()
                                .map(then -> ListedVersion.of(then, state))
                                .toList()))
                .toList();
    }
}
