package io.landfall.publish.folder;

import io.landfall.contract.current.FileOrder;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.UnpublishableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which monthly files of a dataset are outdated, and which rows belong into them. A file can also change months in which it
 * has no rows, because its rows replace others there.
 */
final class MonthlyRows {
    private static final Duration MIN_PAUSE = Duration.ofSeconds(10);

    /** A pause is this much longer than the writing before it. */
    private static final int PAUSE_FACTOR = 10;

    private final Duration maxPause;
    private final String language;
    private final String dateColumn;
    private final Optional<SameKey> sameKey;
    private final Set<String> outdated = new TreeSet<>();

    /** Of each month's replaced rows. Not stored, since a crash could leave them behind the files. */
    private final Map<String, String> checksums = new HashMap<>();

    private Instant pauseEnd = Instant.MIN;
    private boolean isPostponed;

    MonthlyRows(String language, String dateColumn, Optional<SameKey> sameKey, Duration maxPause) {
        this.maxPause = maxPause;
        this.language = language;
        this.dateColumn = dateColumn;
        this.sameKey = sameKey;
    }

    /** A file whose rows count, with the months of its stored rows. */
    record Input(FileOrder order, Set<String> months, RowsFile.Source source) {}

    /** Writes the files of a month, or removes them if there are no rows. */
    interface Writer {
        void write(String month, Optional<RowsFile> rows) throws IOException, SQLException;
    }

    /** Notes that a file with rows in these months came or left. */
    void changed(Collection<String> months) {
        outdated.addAll(months);
    }

    /** Postpones an update during the pause after the last one; false if the pause is over. */
    boolean postpone() {
        isPostponed = SteadyTime.now().isBefore(pauseEnd);
        return isPostponed;
    }

    /** Whether a postponed update is due. */
    boolean isDue() {
        return isPostponed && !SteadyTime.now().isBefore(pauseEnd);
    }

    boolean isOutdated() {
        return !outdated.isEmpty();
    }

    /** Writes the outdated months, given all files of the dataset. A month that fails stays outdated, and delays no other. */
    void update(List<Input> files, LocalParts parts, Writer writer)
            throws IOException, InterruptedException, SQLException {
        Instant begin = SteadyTime.now();
        List<Input> sorted =
                files.stream().sorted(Comparator.comparing(Input::order)).toList();
        Optional<ReplacedRows> replaced =
                sameKey.isPresent() ? replaced(sameKey.get(), sorted, parts) : Optional.empty();
        Optional<UnpublishableException> refusal = Optional.empty();
        for (String month : List.copyOf(outdated)) {
            try {
                List<RowsFile.Source> sources = sources(sorted, Set.of(month));
                Optional<RowsFile> rows = sources.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RowsFile(language, parts, sources, dateColumn, month, replaced));
                writer.write(month, rows.isPresent() && rows.get().isEmpty() ? Optional.empty() : rows);
                outdated.remove(month);
            } catch (SQLException e) {
                refusal = refusal.or(() -> Optional.of(UnpublishableException.of(e)));
            }
            parts.forget();
        }
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        Duration pause = Duration.between(begin, SteadyTime.now())
                .multipliedBy(PAUSE_FACTOR)
                .plus(MIN_PAUSE);
        pauseEnd = SteadyTime.now().plus(pause.compareTo(maxPause) < 0 ? pause : maxPause);
    }

    /** Finds the replaced rows, and notes the months in which they have changed. */
    private Optional<ReplacedRows> replaced(SameKey rule, List<Input> files, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Set<String> months = new TreeSet<>(outdated);
        if (!rule.columns().contains(dateColumn)) { // otherwise all rows of a key are in one month
            files.forEach(file -> months.addAll(file.months()));
        }
        Optional<ReplacedRows> replaced = ReplacedRows.find(parts, rule, sources(files, months), dateColumn);
        Map<String, String> found = replaced.isPresent() ? replaced.get().checksums() : Map.of();
        for (String month : months) {
            String checksum = found.getOrDefault(month, "");
            if (!checksum.equals(checksums.put(month, checksum))) {
                outdated.add(month);
            }
        }
        return replaced;
    }

    private static List<RowsFile.Source> sources(List<Input> files, Set<String> months) {
        return files.stream()
                .filter(file -> file.months().stream().anyMatch(months::contains))
                .map(Input::source)
                .toList();
    }
}
