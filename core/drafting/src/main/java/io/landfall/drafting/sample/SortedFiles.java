package io.landfall.drafting.sample;

import io.landfall.format.record.Row;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A file that was sorted together with its header seems to have none. If one of its sampled lines is the header of another file, it
 * takes its names from that line, whatever it is called.
 */
public final class SortedFiles {
    private final Map<List<String>, FoundTable> byHeader = new HashMap<>();

    public SortedFiles(List<FileSample> files) {
        if (files.stream().anyMatch(SortedFiles::lacksHeader)) {
            files.stream()
                    .filter(FileSample::hasOwnHeader)
                    .forEach(file -> byHeader.putIfAbsent(keys(file.found().names()), file.found()));
            byHeader.keySet().removeIf(keys -> keys.size() < 2);
        }
    }

    /** The file itself, unless it is such a file. */
    public FileSample named(FileSample file) throws IOException {
        if (byHeader.isEmpty() || !lacksHeader(file)) {
            return file;
        }
        Excerpt rows = file.tables().getFirst().rows();
        for (Row row : Stream.concat(rows.head().stream(), rows.tail().stream()).toList()) {
            FoundTable like = byHeader.get(keys(row.texts()));
            if (like != null) {
                return file.namedBy(row, like);
            }
        }
        return file;
    }

    private static boolean lacksHeader(FileSample file) {
        return file.found().isGrid()
                && file.tables().size() == 1
                && !file.found().dialect().header().present();
    }

    /** Exports differ in the empty fields between their columns. */
    private static List<String> keys(List<String> names) {
        return names.stream().filter(name -> !name.isBlank()).map(HeaderKey::of).toList();
    }
}
