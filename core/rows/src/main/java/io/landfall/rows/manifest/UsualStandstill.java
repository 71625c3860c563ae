package io.landfall.rows.manifest;

import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.ReadValues;
import io.landfall.totals.verdict.ResultTable;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a channel stands still while it works.
 *
 * @param seconds its longest ordinary standstill; empty for a switch, and for a channel that hardly changed
 * @param restValues at which it may stand for any time
 */
public record UsualStandstill(Optional<Double> seconds, List<Double> restValues) {
    /** Of a channel that no earlier run has. */
    public static final UsualStandstill UNKNOWN = new UsualStandstill(Optional.empty(), List.of());

    private static final int RUNS = 10;

    public UsualStandstill {
        restValues = List.copyOf(restValues);
    }

    /** What the last stored runs of a dataset show, by column. */
    static Map<String, UsualStandstill> inLastRuns(String dataset, Hdfs hdfs) throws IOException {
        History history = History.read(hdfs, dataset);
        List<Version> last = history.state().counting().stream()
                .sorted(Comparator.comparing(Version::modified)
                        .thenComparing(Version::name)
                        .reversed())
                .limit(RUNS)
                .toList();
        Map<String, UsualStandstill> usual = new HashMap<>();
        for (FileParts entry : history.entries(last).values()) {
            Optional<Part> part = ResultTable.STANDSTILLS.part(entry);
            if (part.isPresent() && hdfs.exists(part.get().path())) {
                ReadValues.table(hdfs, part.get()).forEach(row -> add(row, usual));
            }
        }
        return usual;
    }

    private static void add(Map<String, Optional<Object>> row, Map<String, UsualStandstill> usual) {
        UsualStandstill own = new UsualStandstill(
                cell(row, "usual_s", Double.class),
                cell(row, "rest_value", Double.class).stream().toList());
        cell(row, "column_name", String.class).ifPresent(column -> usual.merge(column, own, UsualStandstill::plus));
    }

    /** Empty if the table is a contract's own of the same name, with other columns. */
    private static <T> Optional<T> cell(Map<String, Optional<Object>> row, String column, Class<T> type) {
        return row.getOrDefault(column, Optional.empty())
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** What two runs show together. */
    public UsualStandstill plus(UsualStandstill other) {
        return new UsualStandstill(
                Stream.concat(seconds.stream(), other.seconds.stream()).max(Comparator.naturalOrder()),
                Stream.concat(restValues.stream(), other.restValues.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }
}
