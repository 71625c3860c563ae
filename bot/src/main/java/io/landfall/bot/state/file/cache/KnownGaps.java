package io.landfall.bot.state.file.cache;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The versions that targets lack, as the publisher recorded them last. */
final class KnownGaps {
    private static final Logger LOG = LoggerFactory.getLogger(KnownGaps.class);

    private final LedgerFiles hdfs;
    private Map<String, Map<String, List<Message>>> byDataset = Map.of();

    KnownGaps(LedgerFiles hdfs) {
        this.hdfs = hdfs;
    }

    /** Returns the datasets whose gaps have changed. Without HDFS the known ones stay. */
    List<String> refresh() {
        Map<String, Map<String, List<Message>>> now = new HashMap<>();
        try {
            for (String dataset : TargetGaps.datasets(hdfs)) {
                now.put(
                        dataset,
                        TargetGaps.read(hdfs, dataset).stream()
                                .collect(Collectors.groupingBy(
                                        TargetGaps.Gap::version,
                                        Collectors.mapping(TargetGaps.Gap::inWords, Collectors.toList()))));
            }
        } catch (IOException e) {
            LOG.warn("what the targets lack can't be read now: {}", e.toString());
            return List.of();
        }
        List<String> changed = Stream.concat(now.keySet().stream(), byDataset.keySet().stream())
                .filter(dataset -> !Objects.equals(now.get(dataset), byDataset.get(dataset)))
                .toList();
        byDataset = now;
        return changed;
    }

    List<Message> of(Version version) {
        return byDataset
                .getOrDefault(version.stored().file().dataset(), Map.of())
                .getOrDefault(version.id(), List.of());
    }
}
