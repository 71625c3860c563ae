package io.landfall.publish.folder;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The folder {@value #ROWS} beside the reports of a dataset: files with the good rows of each file or of each month, if its
 * contract asks for them. An index in it says what there is; without the index everything is written again.
 */
public final class FolderTarget implements Target {
    public static final TargetType TYPE = new TargetType(
            "files",
            Message.of("publish.outbox"),
            settings -> Optional.of(
                    () -> new FolderTarget(settings.path(Setting.OUTBOX), settings.text(Setting.LANGUAGE))));

    static final String ROWS = "rows";

    /** All rows of a month are read for its file, so that this must not happen for each file that comes. */
    private static final Duration BETWEEN_MONTHS = Duration.ofMinutes(2);

    private final Path outbox;
    private final CloudFolder cloud;
    private final String language;
    private final Duration betweenMonths;
    private final Map<String, Opened> open = new HashMap<>();

    /** Writes below the folder for reports. */
    public FolderTarget(Path outbox, String language) {
        this(outbox, language, BETWEEN_MONTHS);
    }

    /** Waits at most so long before it writes the monthly files of a dataset again. */
    public FolderTarget(Path outbox, String language, Duration betweenMonths) {
        this.outbox = outbox;
        this.cloud = new CloudFolder(outbox);
        this.language = language;
        this.betweenMonths = betweenMonths;
    }

    private record Opened(IndexFile stored, FolderIndex index, FolderRows rows) {}

    private FolderRows rows(Dataset dataset) {
        return Objects.requireNonNull(open.get(dataset.name())).rows();
    }

    @Override
    public Message title() {
        return TYPE.title();
    }

    @Override
    public Wanted wants(Dataset dataset) throws IOException, SQLException {
        Opened before = open.get(dataset.name());
        if (before != null && before.stored().exists() && before.index().follows(dataset)) {
            return Wanted.MISSING;
        }
        open.remove(dataset.name());
        Path path = outbox.resolve(dataset.name()).resolve(ROWS);
        RowsFolder folder = new RowsFolder(path, language);
        IndexFile stored = new IndexFile(path);
        Optional<FolderIndex> found = stored.read();
        if (found.isPresent() && !found.get().follows(dataset)) {
            Set<String> names = found.get().written();
            names.addAll(stored.touched());
            stored.touch(names);
            for (String name : names) {
                folder.delete(name);
            }
            stored.delete();
            found = Optional.empty();
        }
        if (dataset.rules().files().isEmpty()) {
            return Wanted.NONE;
        }
        FolderIndex index = found.orElseGet(() -> FolderIndex.empty(dataset));
        if (found.isEmpty()) {
            stored.begin(index);
        }
        FolderRows rows = index.month().isPresent()
                ? new MonthlyRows(language, folder, stored, index, betweenMonths)
                : new SingleFiles(language, folder, stored, index);
        open.put(dataset.name(), new Opened(stored, index, rows));
        return Wanted.ALL;
    }

    @Override
    public Optional<Duration> lifetime(Dataset dataset) {
        return Optional.empty();
    }

    @Override
    public Map<String, Held> held(Dataset dataset, DatasetState state) {
        return rows(dataset).held(state);
    }

    @Override
    public void remove(Dataset dataset, Set<String> keys, Instant kept) {
        rows(dataset).remove(keys, kept);
    }

    @Override
    public void publish(Dataset dataset, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        rows(dataset).publish(dataset, versions, parts);
    }

    @Override
    public void finish(Dataset dataset, boolean keysStay, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        rows(dataset).finish(dataset, parts);
    }

    @Override
    public boolean isDue(String dataset) {
        Opened opened = open.get(dataset);
        return opened != null && opened.rows() instanceof MonthlyRows months && months.isDue();
    }

    @Override
    public boolean isCostlyToCheck() {
        return cloud.isCloud();
    }

    @Override
    public String toString() {
        return outbox.toString();
    }

    @Override
    public void close() {
        open.clear();
    }
}
