package io.landfall.publish.folder;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.publish.targets.Target;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the folder of a dataset's rows holds, and by which rules.
 *
 * @param sameKey the rule that the monthly files follow
 * @param titles of the columns in workbooks, if they have titles
 * @param zone of the months, unless it is UTC
 * @param cellZones of the columns that workbooks show in another zone than UTC, if there are any
 * @param limit a file with more rows is not copied
 * @param versions by key
 * @param names the name that each file has or had in the folder, by the id of its path
 */
record FolderIndex(
        List<PublishRules.Kind> kinds,
        Optional<String> month,
        Optional<PublishRules.SameKey> sameKey,
        boolean exactCsv,
        Optional<Map<String, String>> titles,
        Optional<String> zone,
        Optional<Map<String, String>> cellZones,
        Optional<Integer> limit,
        Map<String, Output> versions,
        Map<String, String> names) {
    /**
     * What there is of a version.
     *
     * @param stamp empty if an earlier release wrote it
     * @param name in the folder, without its ending
     * @param months of its stored rows, if there is a file for each
     * @param source where those rows are, unless they are too many to be copied
     */
    record Output(
            String stamp,
            String path,
            Instant sealedAt,
            Optional<Instant> modified,
            String name,
            RowSet ended,
            Set<String> months,
            Optional<RowsFile.Source> source) {}

    static FolderIndex empty(Target.Dataset dataset) {
        PublishRules rules = dataset.rules();
        Map<String, String> cellZones = dataset.zones().entrySet().stream()
                .filter(column -> !column.getValue().normalized().equals(ZoneOffset.UTC))
                .collect(Collectors.toMap(Map.Entry::getKey, column -> ZoneNames.shown(column.getValue())));
        return new FolderIndex(
                rules.files(),
                rules.month(),
                rules.month().flatMap(column -> rules.sameKey()),
                rules.exactCsv(),
                rules.titles() ? Optional.of(dataset.titles()) : Optional.empty(),
                rules.month()
                        .map(column -> dataset.monthZone().normalized())
                        .filter(zone -> !zone.equals(ZoneOffset.UTC))
                        .map(ZoneId::getId),
                Optional.of(cellZones)
                        .filter(zones -> !zones.isEmpty() && rules.files().contains(PublishRules.Kind.XLSX)),
                dataset.outboxLimit().filter(any -> !rules.files().isEmpty()),
                new TreeMap<>(),
                new TreeMap<>());
    }

    boolean follows(Target.Dataset dataset) {
        return empty(dataset)
                .equals(new FolderIndex(
                        kinds, month, sameKey, exactCsv, titles, zone, cellZones, limit, Map.of(), Map.of()));
    }

    boolean isTooLarge(Version version) {
        return limit.filter(rows -> version.stored().rows() > rows).isPresent();
    }

    /** The names of what is in the folder, without their endings. */
    Set<String> written() {
        return versions.values().stream()
                .flatMap(output -> month.isPresent() ? output.months().stream() : Stream.of(output.name()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
