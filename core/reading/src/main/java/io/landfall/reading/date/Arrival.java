package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.reading.landed.Inspection;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What is known of a file beside its content.
 *
 * @param path below the dataset's folder
 * @param sender an id; empty if it is unknown
 * @param dataset the files that count or arrive with it; only asked for if its date or sender is in doubt
 */
public record Arrival(String path, String sender, String sha256, Instant modified, Supplier<List<DatedFile>> dataset) {
    private static final int MAX_WITNESSES = 6;

    /** Of a file outside of the inbox. */
    public static Arrival alone(String path, Instant modified) {
        return new Arrival(path, "", "", modified, List::of);
    }

    DatedFile file(DatasetContract contract, Inspection found, Optional<LocalDateTime> date) {
        return new DatedFile(
                contract, path, sender, sha256, date, () -> new DatedFile.Content(found.layout(), found.parameters()));
    }

    /** The files of its sender at other paths. */
    List<DatedFile> neighbours() {
        return dataset.get().stream()
                .filter(other -> other.sender.equals(sender) && !other.path.equals(path))
                .toList();
    }

    /** Whether most of the neighbours nearest to a date pass a test. Empty if it applies to none of them. */
    Optional<Boolean> isHabit(LocalDateTime near, Function<DatedFile, Optional<Boolean>> test) {
        List<Boolean> results = neighbours().stream()
                .sorted(Comparator.comparingLong(other -> other.date
                        .map(date -> Math.abs(Duration.between(near, date).toDays()))
                        .orElse(Long.MAX_VALUE)))
                .limit(MAX_WITNESSES)
                .flatMap(other -> test.apply(other).stream())
                .toList();
        return Optional.of(2 * results.stream().filter(passed -> passed).count() > results.size())
                .filter(any -> !results.isEmpty());
    }
}
