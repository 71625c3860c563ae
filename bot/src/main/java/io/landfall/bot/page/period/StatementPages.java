package io.landfall.bot.page.period;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.RouteDataset;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.totals.statement.JoinStatements;
import io.landfall.totals.statement.JoinStatements.Counted;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.StatedFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The statement of a period, or of all time, as a part that pages load behind themselves. It reads no rows: it takes the kept totals, and
 * the ledger entry of each file once.
 */
public final class StatementPages implements WebFeature {
    private static final Logger LOG = LoggerFactory.getLogger(StatementPages.class);

    /** Each may cost a request to HDFS. */
    private static final int MAX_FILES = 2_000;

    private static final int MAX_KEPT = 10 * MAX_FILES;

    private final Datasets datasets;
    private final Histories histories;
    private final KeptTotals totals;
    private final LedgerFiles hdfs;
    private final Map<Version.Stored, Optional<Statement>> kept = new ConcurrentHashMap<>();

    public StatementPages(Datasets datasets, Histories histories, KeptTotals totals, LedgerFiles hdfs) {
        this.datasets = datasets;
        this.histories = histories;
        this.totals = totals;
        this.hdfs = hdfs;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/statement", this::show);
    }

    private void show(Context context) {
        DatasetContract contract = RouteDataset.contract(datasets, context);
        TotalRules rules = TotalRules.of(contract);
        Days days = Days.of(day(context, "from"), day(context, "to"));
        Optional<String> column = Optional.ofNullable(context.queryParam("total"))
                .filter(contract.overview().sums()::contains)
                .or(rules::total);
        Optional<JoinedStatement> statement = Optional.empty();
        Message problem = Message.NONE;
        try {
            StatedFiles files = histories.readNewest(contract.dataset(), state -> StatedFiles.of(state, rules, days));
            KeptTotals.Known known = totals.of(contract, column);
            if (files.files().size() > MAX_FILES) {
                problem = Message.of("statement.many-files").with("max", MAX_FILES);
            } else if (known.isBehind() || known.totals().isEmpty()) {
                problem = Message.of("statement.behind");
            } else if (!fits(known.totals().get(), days)) {
                problem = Message.of("statement.no-total");
            } else {
                statement = Optional.of(join(rules, files, known.totals().get().summed(), column));
            }
        } catch (IOException e) {
            LOG.warn("the statement of {} can't be made: {}", contract.dataset(), e.toString());
            problem = Message.of("history.unavailable");
        }
        Pages.show(
                context,
                "statement/ofPeriod",
                Map.of("dataset", contract.dataset(), "statement", statement, "problem", problem));
    }

    private static Optional<LocalDate> day(Context context, String name) {
        try {
            return Optional.ofNullable(context.queryParam(name)).map(LocalDate::parse);
        } catch (DateTimeParseException e) {
            throw new NotFoundResponse(name + " is not a date");
        }
    }

    /** Totals are kept by the periods in which files are due, and can't be cut. */
    private static boolean fits(SenderTotals totals, Days days) {
        return days.equals(Days.ALL)
                || (totals.byDates()
                        && totals.summed().cells().stream()
                                .allMatch(cell ->
                                        cell.days().isEmpty() || !days.mayHave(cell.days()) || isIn(cell, days)));
    }

    private static boolean isIn(Cell cell, Days days) {
        return days.equals(Days.ALL)
                || cell.days()
                        .filter(span -> days.contains(span.first().toLocalDate())
                                && days.contains(span.last().toLocalDate()))
                        .isPresent();
    }

    private JoinedStatement join(TotalRules rules, StatedFiles files, Summed summed, Optional<String> column)
            throws IOException {
        Optional<String> added =
                column.filter(any -> summed.hasSums() && !summed.units().isMixed());
        List<Cell> cells =
                summed.cells().stream().filter(cell -> isIn(cell, files.days())).toList();
        Map<String, List<Cell>> byFile =
                cells.stream().collect(Collectors.groupingBy(cell -> cell.file().key()));
        Map<String, Optional<Statement>> statements =
                statements(rules.contract().dataset(), files.versions());
        JoinStatements join = new JoinStatements(rules, files, counted(cells, added));
        for (StatedFiles.File file : files.files()) {
            join.add(
                    file,
                    Objects.requireNonNull(statements.get(file.version().id())),
                    each -> counted(
                            byFile.getOrDefault(each.version().stored().file().key(), List.of()), added));
        }
        return join.finish(
                column.filter(any -> summed.units().isMixed()).map(Set::of).orElse(Set.of()));
    }

    private static Counted counted(List<Cell> cells, Optional<String> column) {
        return new Counted(
                cells.stream().mapToLong(Cell::rows).sum(),
                column.map(name -> Map.of(name, Cell.total(cells).value().orElse(BigDecimal.ZERO)))
                        .orElse(Map.of()));
    }

    /** By the ids of the versions, without cells. */
    private Map<String, Optional<Statement>> statements(String dataset, List<Version> versions) throws IOException {
        if (kept.size() > MAX_KEPT) {
            kept.clear();
        }
        Map<String, Optional<Statement>> found = new HashMap<>();
        List<Version> unknown = new ArrayList<>();
        for (Version version : versions) {
            Optional.ofNullable(kept.get(version.stored()))
                    .ifPresentOrElse(known -> found.put(version.id(), known), () -> unknown.add(version));
        }
        Map<String, LedgerEntry> entries = new History(hdfs, dataset).entries(unknown);
        for (Version version : unknown) {
            Optional<Statement> statement = Objects.requireNonNull(entries.get(version.id()))
                    .statement()
                    .map(StatementPages::figuresOf);
            kept.put(version.stored(), statement);
            found.put(version.id(), statement);
        }
        return found;
    }

    private static Statement figuresOf(Statement statement) {
        return new Statement(
                statement.columns(),
                statement.items().stream()
                        .map(item -> new Statement.Item(item.kind(), item.lines(), item.amounts()))
                        .toList());
    }
}
