package io.landfall.publish.folder;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.publish.folder.FolderIndex.Output;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A file for each month. Outdated months are written once, however many versions come together. */
final class MonthlyRows implements FolderRows {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(10);

    /** A pause is this much longer than the writing before it. */
    private static final int PAUSE_FACTOR = 10;

    private final String language;
    private final RowsFolder folder;
    private final IndexFile stored;
    private final FolderIndex index;
    private final Duration maxPause;
    private final Set<String> outdated;
    private Instant pauseEnd = Instant.MIN;
    private boolean isPostponed;

    MonthlyRows(String language, RowsFolder folder, IndexFile stored, FolderIndex index, Duration maxPause) {
        this.language = language;
        this.folder = folder;
        this.stored = stored;
        this.index = index;
        this.maxPause = maxPause;
        this.outdated = new TreeSet<>(stored.touched());
    }

    @Override
    public Map<String, Target.Held> held(DatasetState state) {
        return index.versions().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> new Target.Held(each.getValue().stamp(), true)));
    }

    @Override
    public void remove(Set<String> keys, Instant kept) {
        for (String key : keys) {
            Optional.ofNullable(index.versions().remove(key)).ifPresent(output -> outdated.addAll(output.months()));
        }
    }

    @Override
    public void publish(Target.Dataset dataset, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        MonthColumn column = MonthColumn.of(dataset);
        for (PublishedVersion published : versions) {
            Version version = published.version();
            Output before = index.versions().get(published.key());
            Optional<RowsFile.Source> source = Optional.empty();
            Set<String> months = Set.of();
            if (before != null && before.source().isPresent()) {
                source = before.source().map(old -> old.with(version.name(), old.instants()));
                months = before.months();
                outdated.addAll(changedMonths(before, published, column, parts));
            } else if (version.stored().rows() > 0) {
                RowsFile.Source rows = RowsFile.Source.of(parts.entry(version));
                source = Optional.of(
                        rows.with(version.name(), column.hasInstants(parts.columns(parts.rows(rows.good())))));
                if (index.isTooLarge(version)) {
                    // A month in which none of its rows count can be copied.
                    months = column.months(parts, source.get(), RowSet.ALL.minus(published.ended()));
                    source = Optional.empty();
                } else {
                    months = column.months(parts, source.get(), RowSet.ALL);
                }
                outdated.addAll(months);
                outdated.addAll(before == null ? Set.of() : before.months());
            }
            index.versions()
                    .put(
                            published.key(),
                            new Output(
                                    published.stamp(),
                                    version.path(),
                                    version.stored().sealedAt(),
                                    Optional.of(version.modified()),
                                    version.name(),
                                    published.ended(),
                                    months,
                                    source));
        }
    }

    private Set<String> changedMonths(Output before, PublishedVersion now, MonthColumn column, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        boolean areEndedUnknown = before.stamp().isEmpty() && index.sameKey().isPresent();
        if (areEndedUnknown || !before.name().equals(now.version().name())) { // rejected rows name their file
            return before.months();
        }
        RowSet changed = before.ended().minus(now.ended()).plus(now.ended().minus(before.ended()));
        if (changed.isEmpty() || outdated.containsAll(before.months())) {
            return Set.of();
        }
        return before.months().size() == 1
                ? before.months()
                : column.months(parts, before.source().orElseThrow(), changed);
    }

    /** Whether a postponed update is due. */
    boolean isDue() {
        return isPostponed && !SteadyTime.now().isBefore(pauseEnd);
    }

    @Override
    public void finish(Target.Dataset dataset, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Instant begin = SteadyTime.now();
        isPostponed = !outdated.isEmpty() && begin.isBefore(pauseEnd);
        if (isPostponed) {
            return;
        }
        if (!outdated.isEmpty()) {
            write(dataset, parts);
            Duration pause = Duration.between(begin, SteadyTime.now())
                    .multipliedBy(PAUSE_FACTOR)
                    .plus(MIN_PAUSE);
            pauseEnd = SteadyTime.now().plus(pause.compareTo(maxPause) < 0 ? pause : maxPause);
        }
        stored.save(index);
    }

    /** A month that fails stays outdated, and delays no other. */
    private void write(Target.Dataset dataset, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        stored.touch(outdated);
        Optional<UnpublishableException> refusal = Optional.empty();
        for (String month : List.copyOf(outdated)) {
            try {
                write(dataset, parts, month);
                outdated.remove(month);
            } catch (SQLException e) {
                refusal = refusal.or(() -> Optional.of(UnpublishableException.of(e)));
            }
            parts.forget();
        }
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private void write(Target.Dataset dataset, LocalParts parts, String month)
            throws IOException, InterruptedException, SQLException {
        List<Output> outputs = index.versions().values().stream()
                .filter(output -> output.months().contains(month))
                .sorted(Comparator.comparing(
                        output -> new FileOrder(output.modified().orElse(output.sealedAt()), output.name())))
                .toList();
        List<String> large = outputs.stream()
                .filter(output -> index.limit().isPresent() && output.source().isEmpty())
                .map(Output::name)
                .toList();
        if (!large.isEmpty()) {
            folder.writeNote(dataset, month, large, parts);
            return;
        }
        Map<RowsFile.Source, RowSet> ended = new LinkedHashMap<>();
        outputs.forEach(output -> output.source().ifPresent(source -> ended.put(source, output.ended())));
        Optional<RowsFile> rows =
                ended.isEmpty() ? Optional.empty() : Optional.of(new RowsFile(language, parts, dataset, ended, month));
        if (rows.isEmpty() || rows.get().isEmpty()) {
            folder.delete(month);
        } else {
            folder.write(dataset, month, rows.get());
        }
    }
}
