package io.landfall.drafting.column;

import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.reading.header.DatedHeader;
import io.landfall.reading.row.HeaderKey;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the period out of headers that name the period of each file, so that they are one column. "Target 2030" keeps its year. */
final class OwnPeriods {
    private OwnPeriods() {}

    private record Use(ColumnProfile column, DatedHeader header, Optional<LocalDate> date) {}

    static void drop(List<FileSample> files) {
        Map<String, List<Use>> bySubject = new LinkedHashMap<>();
        for (FileSample file : files) {
            for (FileSample.Table table : file.tables()) {
                List<ColumnProfile> columns = table.columns().stream()
                        .filter(column -> column.field >= 0 && column.unpivot.isEmpty())
                        .toList();
                DatedHeader.among(columns.stream().map(column -> column.header).toList())
                        .forEach((field, header) -> bySubject
                                .computeIfAbsent(HeaderKey.of(header.subject()), any -> new ArrayList<>())
                                .add(new Use(
                                        columns.get(field),
                                        header,
                                        file.exactDate(true).or(file::dateOfPath))));
            }
        }
        bySubject.values().stream().filter(OwnPeriods::followFiles).forEach(OwnPeriods::rename);
    }

    private static boolean followFiles(List<Use> uses) {
        List<Use> own = uses.stream().filter(use -> !use.header().isEarlier()).toList();
        return own.stream().map(use -> use.header().order()).distinct().count() > 1
                && own.stream()
                        .allMatch(use -> use.date().filter(use.header()::isOf).isPresent());
    }

    private static void rename(List<Use> uses) {
        for (boolean isEarlier : List.of(false, true)) {
            List<Use> same = uses.stream()
                    .filter(use -> use.header().isEarlier() == isEarlier)
                    .toList();
            List<String> aliases =
                    same.stream().map(use -> use.header().alias()).distinct().toList();
            for (Use use : same) {
                use.column().header = use.header().column();
                use.column().aliases.addAll(aliases);
            }
        }
    }
}
