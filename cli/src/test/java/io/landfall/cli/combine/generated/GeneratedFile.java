package io.landfall.cli.combine.generated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A true table, and the file that random {@link Habit habits} make of it. The seed decides both. */
final class GeneratedFile {
    /** The share of files that draw only clean habits. Few others are clean by chance. */
    private static final int CLEAN_PERCENT = 30;

    private final Sheet sheet;

    GeneratedFile(long seed) {
        sheet = new Sheet(seed);
        boolean clean = sheet.chance(CLEAN_PERCENT);
        TrueTable.fill(sheet);
        for (Habit habit : Habit.values()) {
            if (habit.isClean() || !clean) {
                habit.applyByChance(sheet);
            }
        }
    }

    Set<Habit> habits() {
        return Collections.unmodifiableSet(sheet.habits);
    }

    boolean isClean() {
        return sheet.habits.stream().allMatch(Habit::isClean);
    }

    /** The dates, figures and compared texts of the true rows, by the number of their line, from 1. */
    SortedMap<Integer, Map<Field, Cell>> rows() {
        SortedMap<Integer, Map<Field, Cell>> rows = new TreeMap<>();
        for (Line row : sheet.rows()) {
            Map<Field, Cell> values = new EnumMap<>(Field.class);
            sheet.columns.stream()
                    .filter(field -> field.isFigure() || field == Field.DATE || sheet.comparedTexts.contains(field))
                    .forEach(field -> values.put(field, row.value(field)));
            rows.put(sheet.lines.indexOf(row) + 1, values);
        }
        return rows;
    }

    /** The numbers of the lines that are the sums of several rows. */
    Set<Long> sums() {
        return sheet.lines.stream()
                .filter(line -> line.parts.size() > 1)
                .map(line -> sheet.lines.indexOf(line) + 1L)
                .collect(Collectors.toSet());
    }

    byte[] content() {
        return Spellings.isText(sheet) ? TextWriter.write(sheet) : WorkbookWriter.write(sheet);
    }

    /** Writes the file, as if it was saved a few days after its period. */
    Path writeTo(Path folder) throws IOException {
        String name = sheet.kind.name().toLowerCase(Locale.ROOT) + (Spellings.isText(sheet) ? ".csv" : ".xlsx");
        Path file = Files.write(Files.createDirectories(folder).resolve(name), content());
        return Files.setLastModifiedTime(
                file, FileTime.from(sheet.lastDay.plusDays(4).atStartOfDay().toInstant(ZoneOffset.UTC)));
    }
}
