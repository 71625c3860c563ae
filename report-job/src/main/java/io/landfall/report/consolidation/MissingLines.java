package io.landfall.report.consolidation;

import io.landfall.contract.internal.formula.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellAddress;

/** Inserts the lines that a lent sheet lacks, since they are of another version of the form, or of another sender. */
final class MissingLines {
    private static final String CODE = "\\S*\\d\\S*";

    private final BiFunction<String, String, Value> totals;
    private Design design;

    /** Changes the design's grid. Takes the totals by line and by the formula of the column. */
    MissingLines(Design design, BiFunction<String, String, Value> totals) {
        this.design = design;
        this.totals = totals;
    }

    /** Takes all lines of each table, in the form's order. */
    Design inserted(List<List<String>> lines) {
        for (int table = 0; table < lines.size(); table++) {
            // The neighbour that each new line looks like.
            Map<String, String> models = new HashMap<>();
            int next = design.blocks().get(table).lines().firstKey();
            for (String line : lines.get(table)) {
                Design.Block block = design.blocks().get(table);
                if (!block.lines().containsValue(line)) {
                    int like = neighbour(block, next);
                    models.put(line, block.lines().getOrDefault(like, ""));
                    insert(table, line, next, like);
                }
                next = rowOf(design.blocks().get(table), line) + 1;
            }
            Design.Block block = design.blocks().get(table);
            NavigableMap<Integer, Integer> rows = new TreeMap<>();
            models.forEach((line, like) -> rows.put(rowOf(block, line), rowOf(block, like)));
            new LineSums(design.grid(), block, totals).include(rows);
        }
        return design;
    }

    private static int rowOf(Design.Block block, String line) {
        return block.lines().entrySet().stream()
                .filter(row -> row.getValue().equals(line))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    /** The line above, unless that is made from others and the line below is not. */
    private int neighbour(Design.Block block, int row) {
        return Stream.concat(
                        Stream.ofNullable(block.lines().lowerKey(row)),
                        Stream.ofNullable(block.lines().ceilingKey(row)))
                .min(Comparator.comparing(each -> block.figures().keySet().stream()
                        .anyMatch(column -> design.grid()
                                .formula(new CellAddress(each, column))
                                .filter(formula -> formula.joinsLines(column))
                                .isPresent())))
                .orElseThrow();
    }

    private void insert(int table, String line, int row, int like) {
        IntUnaryOperator moved = Grid.movedBy(row);
        NavigableMap<CellAddress, String> texts = new TreeMap<>();
        design.texts()
                .forEach((at, text) -> texts.put(new CellAddress(moved.applyAsInt(at.getRow()), at.getColumn()), text));
        names(line, design.blocks().get(table).naming(), like)
                .forEach((column, text) -> texts.put(new CellAddress(row, column), text));
        List<Design.Block> blocks = new ArrayList<>();
        for (Design.Block block : design.blocks()) {
            NavigableMap<Integer, String> lines = new TreeMap<>();
            block.lines().forEach((at, each) -> lines.put(moved.applyAsInt(at), each));
            boolean isOwn = blocks.size() == table;
            if (isOwn) {
                lines.put(row, line);
            }
            int header = isOwn ? block.header() : moved.applyAsInt(block.header());
            blocks.add(new Design.Block(header, block.naming(), lines, block.figures()));
        }
        design.grid().insert(row, like);
        design = new Design(design.name(), design.grid(), texts, blocks, design.isUploaded());
    }

    /**
     * Splits "Trainees, 06, persons" into its columns. A label may have commas, and a code may be absent. So the other columns take
     * their parts from both ends, if these look like the neighbour's.
     */
    private Map<Integer, String> names(String line, List<Integer> columns, int like) {
        List<String> model = columns.stream()
                .map(column -> design.texts()
                        .getOrDefault(new CellAddress(like, column), "")
                        .strip())
                .toList();
        int label = model.indexOf(model.stream()
                .max(Comparator.comparingLong(
                        text -> text.chars().filter(Character::isLetter).count()))
                .orElseThrow());
        List<String> parts = new ArrayList<>(Arrays.asList(line.split(", ", -1)));
        Map<Integer, String> names = new HashMap<>();
        for (int i = 0; i < label; i++) {
            int column = columns.get(i);
            take(parts, 0, model.get(i)).ifPresent(part -> names.put(column, part));
        }
        for (int i = columns.size() - 1; i > label; i--) {
            int column = columns.get(i);
            take(parts, parts.size() - 1, model.get(i)).ifPresent(part -> names.put(column, part));
        }
        names.put(columns.get(label), String.join(", ", parts).replaceFirst("^(, )+|(, )+$", ""));
        return names;
    }

    /** A code that was read as a number gets its zeros back. */
    private static Optional<String> take(List<String> parts, int index, String model) {
        String part = parts.get(index);
        boolean fits =
                model.isEmpty() ? part.matches("[\\d.]*") : part.isEmpty() || part.matches(CODE) == model.matches(CODE);
        if (parts.size() == 1 || !fits) {
            return Optional.empty();
        }
        parts.remove(index);
        int zeros = model.matches("0\\d+") && part.matches("\\d+") ? model.length() - part.length() : 0;
        return Optional.of("0".repeat(Math.max(0, zeros)) + part).filter(text -> !text.isEmpty());
    }
}
