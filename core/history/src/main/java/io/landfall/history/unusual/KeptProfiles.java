package io.landfall.history.unusual;

import io.landfall.contract.layout.FileRef;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the profiles that later comparisons need. Their number for each sender is limited, however long the history is. */
public final class KeptProfiles {
    /** More than a comparison needs, since some may be withdrawn. */
    private static final int MAX_LATEST = Baseline.MAX_FILES * 3 / 2;

    private KeptProfiles() {}

    /** Of each sender: the latest by date, the last to arrive, and some of all times, as neighbours for a late file. */
    public static Set<FileRef> of(Stream<Profile> files) {
        Set<String> seen = new HashSet<>();
        return files
                .sorted(Profile.BY_ARRIVAL.reversed())
                .filter(file -> seen.add(file.file().fileId()))
                .collect(Collectors.groupingBy(Profile::sender))
                .values()
                .stream()
                .flatMap(KeptProfiles::ofOneSender)
                .map(Profile::file)
                .collect(Collectors.toSet());
    }

    private static Stream<Profile> ofOneSender(List<Profile> lastFirst) {
        List<Profile> latestFirst =
                lastFirst.stream().sorted(Profile.BY_DATE.reversed()).toList();
        return Stream.of(
                        lastFirst.stream().limit(Baseline.MAX_FILES),
                        latestFirst.stream().limit(MAX_LATEST),
                        spread(latestFirst))
                .flatMap(some -> some);
    }

    /** The latest of each stretch of 2ⁿ days. A stretch only ever joins its neighbour, so what is dropped is not missed later. */
    private static Stream<Profile> spread(Collection<Profile> latestFirst) {
        for (int bits = 0; ; bits++) {
            int shift = bits;
            Set<Long> stretches = new HashSet<>();
            List<Profile> kept = latestFirst.stream()
                    .filter(file -> stretches.add(file.epochDay() >> shift))
                    .limit(Baseline.MAX_FILES + 1)
                    .toList();
            if (kept.size() <= Baseline.MAX_FILES) {
                return kept.stream();
            }
        }
    }
}
