package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.comparison.Figure;
import io.landfall.history.comparison.MonthTotals;
import io.landfall.rows.export.CountingFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.totals.statement.JoinStatements;
import io.landfall.totals.statement.JoinStatements.Counted;
import io.landfall.totals.statement.StatedFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the statement of a table from its totals and the statements of its files. */
final class TableStatement {
    private final Hdfs store;
    private final DatasetContract contract;
    private final Map<String, CountingFile> counting;
    private final MonthTotals ofFile;

    TableStatement(Hdfs store, DatasetContract contract, List<CountingFile> counting) {
        this.store = store;
        this.contract = contract;
        this.counting = counting.stream()
                .collect(Collectors.toMap(file -> file.version().id(), file -> file));
        this.ofFile = new MonthTotals(store, contract);
    }

    /** The statement, with the means to list its lines. The other files are those of the folder's other tables. */
    LeftOut join(History history, long rows, List<Figure> figures, Remarks remarks, Set<String> otherFiles)
            throws IOException {
        TotalRules rules = TotalRules.of(contract);
        Map<String, BigDecimal> sums = new HashMap<>();
        figures.stream()
                .filter(figure -> figure.unit().isEmpty())
                .forEach(figure -> figure.total()
                        .ifPresent(total -> sums.put(figure.measure().column(), total)));
        StatedFiles files =
                StatedFiles.of(history.state(), rules, Days.ALL).withUnreadable(without(remarks.refused, otherFiles));
        Map<String, LedgerEntry> entries = new HashMap<>(history.entries(files.versions().stream()
                .filter(version -> !counting.containsKey(version.id()))
                .toList()));
        counting.forEach((id, file) -> entries.put(id, file.entry()));
        JoinStatements join = new JoinStatements(rules, files, new Counted(rows, sums));
        for (StatedFiles.File file : files.files()) {
            boolean isUnconfirmed = !remarks.unproven.about(file.name()).isEmpty();
            join.add(
                    file,
                    Objects.requireNonNull(entries.get(file.version().id()))
                            .statement()
                            .map(own -> isUnconfirmed ? own.unconfirmed() : own),
                    this::counted);
        }
        Set<String> mixed = rules.measures().stream()
                .filter(measure -> !Table.hasOneUnit(figures, measure))
                .map(Measure::column)
                .collect(Collectors.toSet());
        return new LeftOut(store, contract, join.finish(mixed), entries, counting);
    }

    private static Set<String> without(Map<String, String> byFile, Set<String> otherFiles) {
        Set<String> names = new HashSet<>(byFile.keySet());
        names.removeAll(otherFiles);
        return names;
    }

    private Counted counted(StatedFiles.File stated) throws IOException {
        CountingFile file = Objects.requireNonNull(counting.get(stated.version().id()));
        ofFile.clear();
        ofFile.add(file.version(), file.entry(), file.ended(), file.summary());
        Map<String, BigDecimal> sums = new HashMap<>();
        ofFile.totals()
                .forEach(
                        (key, total) -> total.value().ifPresent(sum -> sums.merge(key.column(), sum, BigDecimal::add)));
        return new Counted(
                ofFile.rows().values().stream().mapToLong(Long::longValue).sum(), sums);
    }
}
