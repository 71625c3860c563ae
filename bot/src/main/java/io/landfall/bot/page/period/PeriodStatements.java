package io.landfall.bot.page.period;

import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.Summed;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Span;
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
import java.time.LocalTime;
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

/** Makes the statement of a period, or of all time. It reads no rows: it takes the kept totals, and the ledger entry of each file once. */
public final class PeriodStatements {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodStatements.class);

    /** Each may cost a request to HDFS. */
    private static final int MAX_FILES = 2_000;

    private static final int MAX_KEPT = 10 * MAX_FILES;

    private final Histories histories;
    private final KeptTotals totals;
    private final LedgerFiles hdfs;
    private final Map<Version.Stored, Optional<Statement>> kept = new ConcurrentHashMap<>();

    public PeriodStatements(Histories histories, KeptTotals totals, LedgerFiles hdfs) {
        this.histories = histories;
        this.totals = totals;
        this.hdfs = hdfs;
    }

    /**
     * The statement of some days, or why there is none.
     *
     * @param headline of fixed forms, whose statement has no amounts
     */
    public record Stated(Optional<JoinedStatement> statement, Optional<FormHeadline> headline, Message problem) {
        private static Stated none(Message problem) {
            return new Stated(Optional.empty(), Optional.empty(), problem);
        }
    }

    /** Of the column that is added up. It may wait for HDFS. */
    public Stated of(DatasetContract contract, Days days, Optional<String> column) {
        TotalRules rules = TotalRules.of(contract);
        try {
            StatedFiles files = histories.readNewest(contract.dataset(), state -> StatedFiles.of(state, rules, days));
            KeptTotals.Known known = totals.of(contract, column);
            if (files.files().size() > MAX_FILES) {
                return Stated.none(Message.of("statement.many-files").with("max", MAX_FILES));
            }
            if (known.isBehind() || known.totals().isEmpty()) {
                return Stated.none(Message.of("statement.behind"));
            }
            if (!days.equals(Days.ALL) && !known.totals().get().canGive(span(days))) {
                return Stated.none(Message.of("statement.no-total"));
            }
            Summed summed = known.totals().get().summed();
            Optional<FormHeadline> headline = column.filter(any -> rules.form().isPresent() && summed.hasSums())
                    .flatMap(name -> FormHeadline.of(contract.titleOf(name), summed, files, cell -> isIn(cell, days)));
            return new Stated(Optional.of(join(rules, files, summed, column)), headline, Message.NONE);
        } catch (IOException e) {
            LOG.warn("the statement of {} can't be made: {}", contract.dataset(), e.toString());
            return Stated.none(Message.of("history.unavailable"));
        }
    }

    private static Span span(Days days) {
        return new Span(days.first().atStartOfDay(), days.last().atTime(LocalTime.MAX));
    }

    private static boolean isIn(Cell cell, Days days) {
        return days.equals(Days.ALL) || cell.days().filter(span(days)::covers).isPresent();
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
                    .map(PeriodStatements::figuresOf);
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
