package io.landfall.job.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Statement;
import io.landfall.history.comparison.MonthTotals;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.totals.statement.JoinStatements;
import io.landfall.totals.statement.JoinStatements.Counted;
import io.landfall.totals.statement.JoinedStatement;
import io.landfall.totals.statement.StatedFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Compares the statement of a random history with the texts that were sent. */
final class HistoryStatements {
    private static final String AMOUNT = "amount";

    private final Hdfs store;
    private final Map<String, String> textsByHash;
    private final Map<Version.Stored, LedgerEntry> entries = new HashMap<>();

    HistoryStatements(Hdfs store, Map<String, String> textsByHash) {
        this.store = store;
        this.textsByHash = textsByHash;
    }

    void assertAddsUp(DatasetContract contract, DatasetState state) throws IOException {
        TotalRules rules = TotalRules.of(contract);
        StatedFiles files = StatedFiles.of(state, rules, Days.ALL);
        MonthTotals totals = new MonthTotals(store, contract);
        JoinStatements join = new JoinStatements(rules, files, counted(totals, state, state.counting()));
        long lines = 0;
        long sum = 0;
        for (StatedFiles.File file : files.files()) {
            Optional<Statement> own = entry(file.version()).statement();
            assertThat(own).as("the statement of %s", file.name()).isPresent();
            join.add(file, own, each -> counted(totals, state, List.of(each.version())));
            List<String> rows = Objects.requireNonNull(
                            textsByHash.get(file.version().stored().sha256()))
                    .strip()
                    .lines()
                    .skip(1)
                    .toList();
            lines += rows.size();
            sum += rows.stream()
                    .mapToLong(row -> Long.parseLong(row.substring(row.lastIndexOf(',') + 1)))
                    .sum();
        }
        JoinedStatement joined = join.finish(Set.of());
        assertThat(joined.difference().english()).isEmpty();
        assertThat(joined.statement().columns()).containsExactly(AMOUNT);
        assertThat(joined.statement().linesInFile()).as("lines in the files").isEqualTo(lines);
        assertThat(joined.statement().amountInFile(0))
                .as("the amount in the files, of %s", joined.json())
                .isEqualByComparingTo(BigDecimal.valueOf(sum));
    }

    private Counted counted(MonthTotals totals, DatasetState state, List<Version> versions) throws IOException {
        totals.clear();
        for (Version version : versions) {
            totals.add(version, entry(version), state.ended(version.id()), Optional.empty());
        }
        Total sum = totals.totals().values().stream().reduce(Total.NONE, Total::plus);
        return new Counted(
                totals.rows().values().stream().mapToLong(Long::longValue).sum(),
                Map.of(AMOUNT, sum.value().orElseThrow()));
    }

    private LedgerEntry entry(Version version) throws IOException {
        if (!entries.containsKey(version.stored())) {
            History history = new History(store, version.stored().file().dataset());
            entries.put(version.stored(), history.entries(List.of(version)).get(version.id()));
        }
        return Objects.requireNonNull(entries.get(version.stored()));
    }
}
