package io.landfall.engine.draft;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Folders have copies and templates beside their series. These must not hide how the other files relate. */
final class StrayFiles {
    private static final int MIN_DATED = 4;
    private static final double MIN_EQUALITY = 0.8;

    private StrayFiles() {}

    /** Without the files of a folder that have no date, if that is only one, or one in ten. */
    static List<SeenFile> withoutUndated(List<SeenFile> files) {
        List<SeenFile> dated = files.stream()
                .filter(file -> file.date().isPresent() || !file.sample().isOfFolder())
                .toList();
        return dated.size() >= MIN_DATED && files.size() - dated.size() <= Math.max(1, files.size() / 10)
                ? dated
                : files;
    }

    /** Without those that repeat the file of their date with the most usual name: exactly, or mostly if no other file has such a name. */
    static List<SeenFile> withoutCopies(List<SeenFile> files) {
        Map<String, Long> names = files.stream()
                .collect(Collectors.groupingBy(file -> file.sample().series(), Collectors.counting()));
        ToLongFunction<SeenFile> namesakes =
                file -> names.getOrDefault(file.sample().series(), 0L);
        Map<Optional<LocalDate>, SeenFile> originals = new HashMap<>();
        List<SeenFile> kept = new ArrayList<>(files);
        for (SeenFile file : files.stream()
                .sorted(Comparator.comparingLong(namesakes)
                        .reversed()
                        .thenComparing(each -> each.sample().series()))
                .toList()) {
            SeenFile original = file.date().isPresent() ? originals.putIfAbsent(file.date(), file) : null;
            if (original != null
                    && file.rowsLike(original).equality(original.rowsLike(file))
                            >= (namesakes.applyAsLong(file) == 1 ? MIN_EQUALITY : 1)) {
                kept.remove(file);
            }
        }
        return kept;
    }
}
