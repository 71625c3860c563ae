package io.landfall.publish.folder;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.publish.folder.FolderIndex.Output;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A file for each version. */
final class SingleFiles implements FolderRows {
    private final String language;
    private final RowsFolder folder;
    private final IndexFile stored;
    private final FolderIndex index;
    private final OutputNames names;

    /**
     * Names whose files are not what the index says. Those that no version uses in the end are deleted only then, so that a corrected
     * file is overwritten, and keeps its links in the cloud.
     */
    private final Set<String> outdated;

    SingleFiles(String language, RowsFolder folder, IndexFile stored, FolderIndex index) {
        this.language = language;
        this.folder = folder;
        this.stored = stored;
        this.index = index;
        this.names = new OutputNames(folder, index);
        this.outdated = new HashSet<>(stored.touched());
    }

    @Override
    public Map<String, Target.Held> held(DatasetState state) {
        if (index.names()
                .isEmpty()) { // the index was lost: the files get their names again in the order of their arrival
            state.versions().stream()
                    .filter(version ->
                            version.status() != Decision.Status.WAITING && version.status() != Decision.Status.LEFT_OUT)
                    .forEachOrdered(version -> outdated.add(names.reserve(version)));
        }
        return index.versions().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> new Target.Held(
                                each.getValue().stamp(),
                                !outdated.contains(each.getValue().name()))));
    }

    @Override
    public void remove(Set<String> keys, Instant kept) {
        for (String key : keys) {
            Output output = index.versions().remove(key);
            if (output != null) {
                names.release(output.path(), output.name(), output.sealedAt().isBefore(kept));
                outdated.add(output.name());
            }
        }
    }

    @Override
    public void publish(Target.Dataset dataset, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Map<Version, Output> due = new LinkedHashMap<>();
        for (PublishedVersion version : versions) {
            // sameKey has never applied to these files, and programs rely on them being whole.
            Output output = list(version, dataset.rules().sameKey().isPresent() ? RowSet.NONE : version.ended());
            if (outdated.contains(output.name())) {
                due.put(version.version(), output);
            }
        }
        stored.touch(outdated);
        for (Map.Entry<Version, Output> each : due.entrySet()) {
            Version version = each.getKey();
            Output output = each.getValue();
            if (index.isTooLarge(version)) {
                folder.writeNote(dataset, output.name(), List.of(version.name()), parts);
            } else {
                RowsFile.Source source = RowsFile.Source.of(parts.entry(version));
                folder.write(
                        dataset,
                        output.name(),
                        new RowsFile(language, parts, source, RowSet.ALL.minus(output.ended())));
            }
            outdated.remove(output.name());
        }
    }

    private Output list(PublishedVersion published, RowSet ended) {
        Version version = published.version();
        Output before = index.versions().get(published.key());
        if (before != null && !before.path().equals(version.path())) {
            remove(Set.of(published.key()), Instant.EPOCH);
            before = null;
        }
        String name = before == null ? names.use(version) : before.name();
        if (before == null || !before.ended().equals(ended)) {
            outdated.add(name);
        }
        Output output = new Output(
                published.stamp(),
                version.path(),
                version.stored().sealedAt(),
                Optional.empty(),
                name,
                ended,
                Set.of(),
                Optional.empty());
        index.versions().put(published.key(), output);
        return output;
    }

    @Override
    public void finish(Target.Dataset dataset, LocalParts parts) throws IOException, SQLException {
        stored.touch(outdated);
        for (String name : List.copyOf(outdated)) {
            if (!names.isUsed(name)) {
                folder.delete(name);
                outdated.remove(name);
            }
        }
        if (outdated.isEmpty()) {
            stored.save(index);
        }
    }
}
