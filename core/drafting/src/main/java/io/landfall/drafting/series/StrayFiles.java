package io.landfall.drafting.series;

import java.util.List;

/** Folders have templates beside their series. These must not hide how the other files relate. */
final class StrayFiles {
    private static final int MIN_DATED = 4;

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
}
