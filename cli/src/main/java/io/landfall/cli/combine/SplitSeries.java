package io.landfall.cli.combine;

import io.landfall.contract.message.Phrases;
import io.landfall.drafting.sample.FileKind;
import io.landfall.reading.date.FileDates;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds files that are named like those of another table, or have its values and no header. The totals of that table may lack them. */
final class SplitSeries {
    private static final int MAX_SUMS = 10;

    private SplitSeries() {}

    /** Warns of each such file, and marks those that continue the other table. {@code files} has the names of each table's files. */
    static void find(List<Table> tables, List<Set<String>> files, Remarks remarks) {
        Map<String, String> warnings = new HashMap<>();
        for (int first = 0; first < tables.size() - 1; first++) {
            Map<String, String> examples = new HashMap<>();
            files.get(first).stream().sorted().forEach(name -> examples.putIfAbsent(series(name), name));
            Set<String> paths =
                    files.get(first).stream().map(FileDates::withoutPeriods).collect(Collectors.toSet());
            for (int second = first + 1; second < tables.size(); second++) {
                boolean continues = haveTotalsOfOtherMonths(tables.get(first), tables.get(second));
                for (String name : files.get(second)) {
                    String like = examples.get(series(name));
                    if (like == null) {
                        continue;
                    }
                    warnings.putIfAbsent(
                            name,
                            "named like " + like
                                    + ", but in another table, since the headers differ. If they are one table, give them the same headers");
                    if (continues && paths.contains(FileDates.withoutPeriods(name))) {
                        remarks.splitOff.add(name);
                    }
                }
            }
        }
        for (int own = 0; own < tables.size(); own++) {
            for (String name : files.get(own)) {
                String like = remarks.lookalikes.get(name);
                if (like != null && !remarks.leftOut.containsKey(name)) {
                    warnings.put(name, withoutHeader(like, tables.get(own)));
                    remarks.splitOff.add(name);
                }
            }
        }
        warnings.forEach(remarks.warnings::addFirst);
    }

    private static String withoutHeader(String like, Table own) {
        List<String> sums = Stream.concat(own.figures().stream(), own.candidates().stream())
                .map(figure -> PeriodTotals.column(own.contract(), figure, List.of()))
                .map(cells -> Summary.text(cells.get(1)) + " in " + cells.get(0))
                .toList();
        return "no header, but the same kinds of values as " + like + ". The table of that file lacks the "
                + Summary.count(own.rows(), "row") + " of " + own.file().getFileName()
                + (sums.isEmpty()
                        ? ""
                        : ", with " + Phrases.first(sums, MAX_SUMS).english())
                + ". If they are one table, add the header as the first line";
    }

    /** Two kinds of tables cover the same months. The parts of one table share at most the month in which its headers changed. */
    private static boolean haveTotalsOfOtherMonths(Table first, Table second) {
        Set<String> shared = months(first);
        shared.retainAll(months(second));
        return !first.figures().isEmpty()
                && !second.figures().isEmpty()
                && shared.size() <= 1
                && shared.size() < Math.min(months(first).size(), months(second).size());
    }

    private static Set<String> months(Table table) {
        Set<String> months = new HashSet<>(table.months().keySet());
        months.remove("");
        return months;
    }

    /** A name without its periods; with its folders if nothing else is left. */
    private static String series(String path) {
        String stem = FileDates.withoutPeriods(FileKind.stem(path));
        return stem.chars().anyMatch(Character::isLetter) ? stem : FileDates.withoutPeriods(path);
    }
}
