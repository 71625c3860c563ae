package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A table while it is written. It begins as a header and the true rows, and each habit changes it. */
final class Sheet {
    /** Cells that a workbook may merge. */
    record Span(Line top, Line bottom, Field left, Field right) {}

    final List<Field> columns = new ArrayList<>();
    final List<Line> lines = new ArrayList<>();
    final List<Span> spans = new ArrayList<>();
    final Set<Habit> habits = EnumSet.noneOf(Habit.class);

    /** The columns of text that a reading must get right too. */
    final Set<Field> comparedTexts = EnumSet.noneOf(Field.class);

    final List<Sheet> furtherSheets = new ArrayList<>();
    final Spelling spelling;
    final Language language;
    final Kind kind;
    final LocalDate firstDay;
    final LocalDate lastDay;
    String name;
    Random random;

    private final long seed;

    Sheet(long seed) {
        this.seed = seed;
        random = random(seed, "table");
        language = pick(List.of(Language.values()));
        kind = pick(List.of(Kind.values()));
        firstDay = LocalDate.of(2025, 1, 1).plusMonths(random.nextInt(18));
        lastDay = firstDay.plusMonths(chance(70) ? 1 : 3).minusDays(1);
        spelling = new Spelling(language.locale());
        name = language.words("Sheet1", "Лист1", "Tabelle1").get(0);
    }

    /** Adds an empty sheet with the same columns to its workbook. */
    Sheet further(String otherName) {
        Sheet other = new Sheet(seed);
        other.name = otherName;
        other.columns.addAll(columns);
        furtherSheets.add(other);
        return other;
    }

    private static Random random(long seed, String step) {
        return new Random(new SplittableRandom(seed ^ ((long) step.hashCode() << 32)).nextLong());
    }

    /** Gives a step its own random numbers, so that a new habit changes only the files that have it. */
    void begin(String step) {
        random = random(seed, step);
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Includes both bounds. */
    int between(int min, int max) {
        return min + random.nextInt(max - min + 1);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Picks one of the alternatives in the sheet's language, which are separated by {@code |}. */
    String word(String english, String russian, String german) {
        return pick(language.words(english, russian, german));
    }

    boolean hasAny(Habit... any) {
        return Stream.of(any).anyMatch(habits::contains);
    }

    boolean hasColumn(Field field) {
        return columns.contains(field);
    }

    List<Line> lines(Role role) {
        return lines.stream().filter(line -> line.role == role).toList();
    }

    List<Line> rows() {
        return lines(Role.ROW);
    }

    Line header() {
        return lines(Role.HEADER).get(0);
    }

    List<Field> figures() {
        return columns.stream().filter(Field::isFigure).toList();
    }

    List<Field> summed() {
        return columns.stream().filter(Field::isSummed).toList();
    }

    /** The last column that has sums, which is always one of money. */
    Field mainAmount() {
        return last(summed());
    }

    /** The column of the labels of totals and headings. */
    Field labelColumn() {
        return hasAny(Habit.LABELS_AMONG_NAMES) ? kind.nameColumn() : columns.get(0);
    }

    void addColumn(int index, Field field) {
        columns.add(index, field);
        header().put(field, pick(field.headers(language)));
    }

    void addBefore(Line next, Line line) {
        lines.add(lines.indexOf(next), line);
    }

    void addAfter(Line previous, Line line) {
        lines.add(lines.indexOf(previous) + 1, line);
    }

    Line note(String text) {
        return new Line(Role.NOTE).put(columns.get(0), text);
    }

    /** Returns a line without a label that has the sums of the rows. */
    Line sum(Role role, List<Line> rows) {
        Line line = new Line(role);
        line.parts = List.copyOf(rows);
        for (Field field : summed()) {
            BigDecimal sum = BigDecimal.ZERO;
            BigDecimal residue = BigDecimal.ZERO;
            for (Line row : rows) {
                sum = sum.add(row.figure(field));
                residue = residue.add(row.residues.getOrDefault(field, BigDecimal.ZERO));
            }
            line.put(field, sum.add(residue).setScale(sum.scale(), RoundingMode.HALF_UP));
        }
        return line;
    }

    /** Splits the rows wherever the value of one of the fields changes. */
    List<List<Line>> runs(Field... fields) {
        List<List<Line>> runs = new ArrayList<>();
        for (Line row : rows()) {
            if (runs.isEmpty() || !agree(row, last(runs).get(0), fields)) {
                runs.add(new ArrayList<>());
            }
            last(runs).add(row);
        }
        return runs;
    }

    private static boolean agree(Line one, Line other, Field... fields) {
        return Stream.of(fields).allMatch(field -> one.value(field).equals(other.value(field)));
    }

    static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }
}
