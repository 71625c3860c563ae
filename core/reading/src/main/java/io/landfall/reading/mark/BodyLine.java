package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.LinePattern;
import io.landfall.contract.internal.mark.LinePattern.Trait;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A record that is not blank, with what its neighbours show. */
public record BodyLine(Row row, boolean isAfterGap, boolean isParent) {
    public static void read(Grid grid, Consumer<BodyLine> taker) throws IOException {
        Reader reader = new Reader(taker);
        grid.read(reader::take);
        reader.held.ifPresent(taker);
    }

    /** The lines among some rows. */
    public static List<BodyLine> of(List<Row> rows) {
        List<BodyLine> lines = new ArrayList<>();
        Reader reader = new Reader(lines::add);
        rows.forEach(reader::take);
        reader.held.ifPresent(lines::add);
        return lines;
    }

    private static final class Reader {
        private final Consumer<BodyLine> taker;
        private Optional<BodyLine> held = Optional.empty();

        Reader(Consumer<BodyLine> taker) {
            this.taker = taker;
        }

        boolean take(Row row) {
            if (row.extent() > 0) {
                BodyLine next =
                        new BodyLine(row, held.isPresent() && Frame.lineAfter(held.get().row) < row.line(), false);
                held.ifPresent(
                        line -> taker.accept(new BodyLine(line.row, line.isAfterGap, next.depth() > line.depth())));
                held = Optional.of(next);
            }
            return true;
        }
    }

    public long number() {
        return row.line();
    }

    public int first() {
        int field = 0;
        while (row.isBlank(field)) {
            field++;
        }
        return field;
    }

    /** In a text, the spaces before the words in its first two fields. */
    public int indent() {
        return row.isOfSheet()
                ? row.marks().indent()
                : row.cells().stream()
                        .limit(2)
                        .filter(Wording::hasLetters)
                        .mapToInt(cell -> cell.indexOf(Row.trimmed(cell)))
                        .sum();
    }

    public int depth() {
        return row.marks().outline() + indent();
    }

    public boolean has(Trait trait) {
        return switch (trait) {
            case BOLD -> row.marks().bold();
            case NOT_BOLD -> !row.marks().bold();
            case INDENTED -> indent() > 1;
            case CAPITALS ->
                row.cells().stream()
                        .filter(Wording::hasLetters)
                        .limit(1)
                        .anyMatch(text -> text.chars().noneMatch(Character::isLowerCase));
            case NUMBERS ->
                IntStream.range(row.filled() == 1 ? 1 : first() + 1, row.size())
                        .anyMatch(field -> CellKind.of(row, field) == CellKind.NUMBER);
            case NO_NUMBERS -> !has(Trait.NUMBERS);
            case AFTER_GAP -> isAfterGap;
            case PARENT -> isParent;
        };
    }

    /** Whether a table has all columns that a pattern names. */
    static boolean canTest(LinePattern like, FieldNames names) {
        return Stream.concat(Stream.of(like.in()), like.empty().stream())
                .allMatch(name -> name.isEmpty() || names.field(name) >= 0);
    }

    /** The test for a pattern. No line passes it in a table that lacks one of its columns. */
    public static Predicate<BodyLine> test(LinePattern like, FieldNames names) {
        if (!canTest(like, names)) {
            return line -> false;
        }
        int in = like.in().isEmpty() ? -1 : names.field(like.in());
        List<Integer> empty = like.empty().stream().map(names::field).toList();
        Wording whole = Wording.of(like.text());
        Wording start = Wording.of(like.starts());
        Wording end = Wording.of(like.ends());
        Predicate<Wording> label =
                text -> (like.text().isEmpty() || whole.is(text)) && start.begins(text) && end.ends(text);
        return line -> (in < 0 || !line.row.isBlank(in))
                && empty.stream().allMatch(line.row::isBlank)
                && like.outline()
                        .map(level -> level == line.row.marks().outline())
                        .orElse(true)
                && like.indent().map(indent -> indent == line.indent()).orElse(true)
                && like.traits().stream().allMatch(line::has)
                && (like.label().isEmpty() || label.test(Wording.of(line.row.text(in < 0 ? line.first() : in))));
    }
}
