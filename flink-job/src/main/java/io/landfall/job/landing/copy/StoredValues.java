package io.landfall.job.landing.copy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.TableSample;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.ReadSample;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The first values of each column in the newest file that counts. They are read once, when a file with changed columns needs them. */
final class StoredValues implements Supplier<Map<String, List<String>>> {
    private final Hdfs hdfs;
    private final DatasetContract contract;
    private @Nullable Map<String, List<String>> values;

    StoredValues(Hdfs hdfs, DatasetContract contract) {
        this.hdfs = hdfs;
        this.contract = contract;
    }

    @Override
    public synchronized Map<String, List<String>> get() {
        if (values == null) {
            try {
                values = read();
            } catch (FileNotFoundException e) {
                values = Map.of(); // erased meanwhile; names and types still give proposals
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return values;
    }

    private Map<String, List<String>> read() throws IOException {
        Optional<FileRef> newest = Commits.of(hdfs)
                .read(
                        contract.dataset(),
                        state -> state.counting().stream()
                                .filter(version -> version.stored().rows() > 0)
                                .max(Comparator.comparing((Version version) -> version.facts()
                                                .span()
                                                .map(span -> span.last())
                                                .or(() -> version.facts().date())
                                                .orElse(LocalDateTime.MIN))
                                        .thenComparing(Version::modified))
                                .map(version -> version.stored().file()));
        if (newest.isEmpty()) {
            return Map.of();
        }
        TableSample sample = new ReadSample(hdfs).read(new KnownFiles(hdfs).entry(newest.get()), contract);
        Map<String, List<String>> byName = new HashMap<>();
        for (int column = 0; column < sample.columns().size(); column++) {
            int index = column;
            byName.put(
                    sample.columns().get(column).name(),
                    sample.rows().stream()
                            .map(row -> row.get(index))
                            .filter(value -> !value.isEmpty())
                            .toList());
        }
        return Collections.unmodifiableMap(byName);
    }
}
