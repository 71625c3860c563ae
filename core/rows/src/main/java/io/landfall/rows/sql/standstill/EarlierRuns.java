package io.landfall.rows.sql.standstill;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.SqlInputs;
import io.landfall.rows.manifest.UsualStandstill;
import io.landfall.rows.storage.ReadValues;
import io.landfall.totals.verdict.ResultTable;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads how the channels of a dataset stood still in its last stored runs. */
public final class EarlierRuns {
    private static final int RUNS = 10;

    private EarlierRuns() {}

    /**
     * Returns the inputs unchanged unless the dataset is a recording with limits.
     *
     * @param files those to judge. A run that is processed again is no earlier run for itself
     */
    public static SqlInputs addTo(SqlInputs inputs, DatasetContract contract, List<LandedFile> files, Hdfs hdfs)
            throws IOException {
        if (contract.evaluation().limits().isEmpty() || Recording.of(contract).isEmpty()) {
            return inputs;
        }
        Set<String> own = files.stream().map(file -> file.file().fileId()).collect(Collectors.toSet());
        return inputs.withStandstills(inLastRuns(contract.dataset(), own, hdfs));
    }

    private static Map<String, UsualStandstill> inLastRuns(String dataset, Set<String> own, Hdfs hdfs)
            throws IOException {
        History history = History.read(hdfs, dataset);
        List<Version> last = history.state().counting().stream()
                .filter(version -> !own.contains(version.path()))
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
                cell(row, "rest_value", Double.class).stream().toList(),
                true);
        cell(row, "column_name", String.class).ifPresent(column -> usual.merge(column, own, UsualStandstill::plus));
    }

    /** Empty if the table is a contract's own of the same name, with other columns. */
    private static <T> Optional<T> cell(Map<String, Optional<Object>> row, String column, Class<T> type) {
        return row.getOrDefault(column, Optional.empty())
                .filter(type::isInstance)
                .map(type::cast);
    }
}
