package io.landfall.job.arrival;

import io.landfall.contract.layout.CorrectionName;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.ArrivalNotice.SettledFiles;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Puts small files that settled together into one unit of work, because a unit costs as much as megabytes do. Its files are
 * of one dataset and contract and of one day (UTC), so that the day in the paths of its parts is right for all of them.
 */
public final class FormUnits {
    /** A longer file is worth a unit of work of its own. */
    static final long MOST_FILE_BYTES = 8 << 20;

    /** A longer zip may hold hundreds of files, for which the others of its unit would have to wait. */
    static final long MOST_ZIP_BYTES = 64 << 10;

    /** Landing holds a unit of many files in memory. */
    static final long MOST_BYTES = 64L << 20;

    static final int MOST_FILES = 2_000;

    /** SQL goes over one file after the other, and none is sealed before the last. */
    private static final int MAX_FILES_WITH_SQL = 100;

    /** Fewer are not worth a tar. */
    static final int LEAST_FILES = 4;

    private final ToIntFunction<String> maxFiles;

    /**
     * Forms units of some datasets.
     *
     * @param maxFiles how many files of a dataset may share a unit
     */
    public FormUnits(ToIntFunction<String> maxFiles) {
        this.maxFiles = maxFiles;
    }

    /** How many files without companions and checksum files may share a unit. */
    public static int maxFiles(boolean hasSql) {
        return hasSql ? MAX_FILES_WITH_SQL : MOST_FILES;
    }

    private record Group(String dataset, String contract, LocalDate day) {}

    /** The same notices, with files that go together in one. */
    public List<ArrivalNotice> form(List<ArrivalNotice> notices) {
        List<ArrivalNotice> formed = new ArrayList<>();
        Map<Group, List<SettledFile>> groups = new LinkedHashMap<>();
        for (ArrivalNotice notice : notices) {
            if (notice instanceof SettledFile file && isSmall(file)) {
                LocalDate day = LocalDate.ofInstant(file.modified(), ZoneOffset.UTC);
                groups.computeIfAbsent(new Group(file.dataset(), file.contract(), day), any -> new ArrayList<>())
                        .add(file);
            } else {
                formed.add(notice);
            }
        }
        groups.values().forEach(files -> cut(files, formed));
        return formed;
    }

    private boolean isSmall(SettledFile file) {
        return maxFiles.applyAsInt(file.dataset()) > 1
                && !CorrectionName.matches(file.dataset(), file.name())
                && file.bytes() <= (isZip(file.name()) ? MOST_ZIP_BYTES : MOST_FILE_BYTES)
                && file.companions().isEmpty()
                && file.checksum().isEmpty();
    }

    private static boolean isZip(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".zip");
    }

    private void cut(List<SettledFile> files, List<ArrivalNotice> formed) {
        files.sort(Comparator.comparing(SettledFile::name));
        List<SettledFile> unit = new ArrayList<>();
        long bytes = 0;
        for (SettledFile file : files) {
            if (unit.size() >= maxFiles.applyAsInt(file.dataset()) || bytes + file.bytes() > MOST_BYTES) {
                close(unit, formed);
                bytes = 0;
            }
            unit.add(file);
            bytes += file.bytes();
        }
        close(unit, formed);
    }

    private static void close(List<SettledFile> unit, List<ArrivalNotice> formed) {
        if (unit.size() < LEAST_FILES) {
            formed.addAll(unit);
        } else {
            formed.add(new SettledFiles(unit.get(0).dataset(), unit));
        }
        unit.clear();
    }
}
