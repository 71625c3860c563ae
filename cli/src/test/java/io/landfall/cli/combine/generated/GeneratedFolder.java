package io.landfall.cli.combine.generated;

import io.landfall.rows.hdfs.FileNameCodec;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A true table, and the folder that random {@link FolderHabit habits} make of it. The seed decides both. */
final class GeneratedFolder {
    /** One file of the folder. */
    record Member(Delivery delivery, Sheet sheet) {
        byte[] content() {
            return Spellings.isText(sheet) ? TextWriter.write(sheet) : WorkbookWriter.write(sheet);
        }

        /** The number of the line of the first row, from 1. */
        int firstLine() {
            return sheet.lines.indexOf(sheet.header()) + 2;
        }
    }

    final FolderPlan plan;
    final FolderSheets sheets;
    final List<Entry> expected;

    /** By their paths below the folder. */
    final SortedMap<String, Member> files = new TreeMap<>();

    private final FolderNames names;

    GeneratedFolder(long seed) {
        plan = new FolderPlan(seed);
        Deliveries deliveries = new Deliveries(plan);
        expected = List.copyOf(deliveries.expected);
        names = new FolderNames(plan);
        sheets = new FolderSheets(plan);
        for (Delivery file : deliveries.files) {
            Sheet sheet = sheets.sheet(file, names.title(file));
            files.put(names.path(file) + (Spellings.isText(sheet) ? ".csv" : ".xlsx"), new Member(file, sheet));
        }
    }

    void writeTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, Member> file : files.entrySet()) {
            Path path = FileNameCodec.path(folder, file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue().content());
            int rank = files.headMap(file.getKey()).size();
            Files.setLastModifiedTime(
                    path, FileTime.from(names.modified(file.getValue().delivery(), rank)));
        }
    }

    /** Empty for a line that is no row. */
    Optional<Entry> entryAt(String path, int line) {
        return Optional.ofNullable(files.get(path))
                .filter(file -> line >= file.firstLine())
                .flatMap(file -> file.delivery().entries().stream()
                        .skip(line - file.firstLine())
                        .findFirst());
    }

    /** The paths of the files that have any state of the row. */
    List<String> filesWith(Entry row) {
        return files.entrySet().stream()
                .filter(file -> file.getValue().delivery().entries().stream().anyMatch(row::isSameRow))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The true total of the story's figure. */
    BigDecimal total() {
        return total(expected);
    }

    SortedMap<String, BigDecimal> totalsByMonth() {
        SortedMap<String, BigDecimal> totals = new TreeMap<>();
        expected.stream()
                .collect(Collectors.groupingBy(entry -> YearMonth.from(entry.date())))
                .forEach((month, entries) -> totals.put(month.toString(), total(entries)));
        return totals;
    }

    /** The options of {@code combine} that state the true table, each with its value. */
    List<List<String>> facts(String figureHeader) {
        List<List<String>> facts = new ArrayList<>(List.of(List.of("--series", plan.series())));
        if (plan.has(FolderHabit.KEY)) {
            facts.add(List.of("--key", sheets.headers(sheets.keyColumn()).get(0)));
        }
        if (plan.story.figure().isSummed()) {
            facts.add(List.of("--sum", figureHeader));
        }
        return facts;
    }

    String describeExpected() {
        return plan.series() + ", " + files.size() + " files, " + expected.size() + " rows"
                + (plan.story.figure().isSummed() ? ", total " + total() + " " + totalsByMonth() : "");
    }

    /** Of snapshots, only each sender's last date counts. */
    private BigDecimal total(List<Entry> entries) {
        return entries.stream()
                .filter(entry -> !plan.series().equals("snapshots")
                        || entries.stream()
                                .noneMatch(other -> other.sender().equals(entry.sender())
                                        && other.date().isAfter(entry.date())))
                .map(entry -> entry.figure(plan.story.figure()))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
