package io.landfall.job.sealing.replacement;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.likeness.RowDifference;
import io.landfall.engine.likeness.SketchRows;
import io.landfall.engine.storage.ReadSample;
import io.landfall.engine.storage.SampleRows;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the stored rows of two files, within a limit for one unit, since other units wait meanwhile. */
final class CompareFiles {
    private static final long MAX_VALUES = 1_000_000;
    private static final int MAX_COMPARISONS = 20;

    private final Hdfs hdfs;
    private final DatasetContract contract;
    private long values;
    private int comparisons;

    CompareFiles(Hdfs hdfs, DatasetContract contract) {
        this.hdfs = hdfs;
        this.contract = contract;
    }

    Comparison compare(LedgerEntry earlier, LedgerEntry file) throws IOException {
        long needed = (earlier.rows().stored() + file.rows().stored())
                * contract.columns().size();
        if (values + needed > MAX_VALUES || comparisons >= MAX_COMPARISONS) {
            return new Comparison(earlier, file, List.of(), Optional.empty(), List.of());
        }
        values += needed;
        comparisons++;
        SampleRows before;
        try {
            before = read(earlier);
        } catch (IOException | RuntimeException e) {
            // Damage to the earlier file must not fail this one. If HDFS is down, the next step fails.
            return new Comparison(
                    earlier,
                    file,
                    List.of(),
                    Optional.empty(),
                    List.of(Message.of("replace.unreadable")
                            .with("reason", e.toString().lines().findFirst().orElse(""))));
        }
        SampleRows after = read(file);
        List<Column> columns = contract.columns().stream()
                .filter(column -> SketchRows.isCompared(column, contract))
                .filter(column ->
                        before.names().contains(column.name()) && after.names().contains(column.name()))
                .toList();
        if (columns.isEmpty()) {
            return new Comparison(earlier, file, List.of(), Optional.empty(), List.of());
        }
        List<String> names = columns.stream().map(Column::name).toList();
        List<Integer> key =
                SketchRows.keyOf(contract).stream().map(names::indexOf).toList();
        List<List<String>> old = rows(before, columns);
        List<List<String>> now = rows(after, columns);
        List<Message> sums = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            if (contract.overview().sums().contains(names.get(i))
                    && isNumber(before, columns.get(i))
                    && isNumber(after, columns.get(i))) {
                int unit = UnitColumns.of(contract, names.get(i))
                        .map(columns::indexOf)
                        .orElse(-1);
                sums.addAll(changes(columns.get(i).title(), i, unit, old, now));
            }
        }
        return new Comparison(
                earlier,
                file,
                columns,
                Optional.of(RowDifference.of(old, now, key.contains(-1) ? List.of() : key)),
                sums);
    }

    private SampleRows read(LedgerEntry entry) throws IOException {
        return new ReadSample(hdfs).read(entry.parts(Part.Kind.CURATED), entry.file(), contract, Long.MAX_VALUE);
    }

    private static List<List<String>> rows(SampleRows stored, List<Column> columns) {
        List<Function<List<Optional<String>>, String>> cells = new ArrayList<>();
        for (Column column : columns) {
            int place = stored.names().indexOf(column.name());
            boolean isNumber = isNumber(stored, column);
            cells.add(row -> row.get(place)
                    .map(text -> isNumber && isFinite(text)
                            ? scaled(new BigDecimal(text), column).toPlainString()
                            : text)
                    .orElse(""));
        }
        return stored.kept().stream()
                .map(row -> cells.stream().map(cell -> cell.apply(row)).toList())
                .toList();
    }

    /** By the part, since the earlier file may be of another contract. */
    private static boolean isNumber(SampleRows stored, Column column) {
        return Set.of("integer", "decimal", "number")
                .contains(stored.types().get(stored.names().indexOf(column.name())));
    }

    private static boolean isFinite(String number) {
        return !number.isEmpty() && Character.isDigit(number.charAt(number.length() - 1));
    }

    private static BigDecimal scaled(BigDecimal number, Column column) {
        BigDecimal shortest = (column.type() instanceof ColumnType.Float64 ? number.round(new MathContext(15)) : number)
                .stripTrailingZeros();
        return shortest.setScale(
                Math.max(shortest.scale(), column.type() instanceof ColumnType.Decimal decimal ? decimal.scale() : 0),
                RoundingMode.UNNECESSARY);
    }

    private static BigDecimal sum(List<List<String>> rows, int column) {
        return rows.stream()
                .map(row -> row.get(column))
                .filter(CompareFiles::isFinite)
                .map(BigDecimal::new)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The change of a column's sum; if the rows give several currencies or units, that of each. */
    private static List<Message> changes(
            String title, int column, int unit, List<List<String>> old, List<List<String>> now) {
        UnitTotals units = unit < 0
                ? UnitTotals.NONE
                : UnitTotals.of(Stream.concat(old.stream(), now.stream())
                        .map(row -> Map.entry(row.get(unit), BigDecimal.ZERO))
                        .distinct()
                        .toList());
        if (!units.isMixed()) {
            return change(title, sum(old, column), sum(now, column)).stream().toList();
        }
        return units.parts().stream()
                .flatMap(part -> {
                    Function<List<List<String>>, BigDecimal> total = rows -> sum(
                            rows.stream()
                                    .filter(row -> part.spellings().contains(row.get(unit)))
                                    .toList(),
                            column);
                    String written = part.spellings().get(0);
                    return change(
                            written.isEmpty() ? title : title + ", " + written, total.apply(old), total.apply(now))
                            .stream();
                })
                .toList();
    }

    private static Optional<Message> change(String title, BigDecimal before, BigDecimal after) {
        BigDecimal change = after.subtract(before);
        return change.signum() == 0
                ? Optional.empty()
                : Optional.of(Message.of("replace.sum")
                        .with("column", title)
                        .with("before", before)
                        .with("after", after)
                        .with("sign", change.signum() > 0 ? "+" : "−")
                        .with("change", change.abs()));
    }
}
