package io.landfall.cli.statement;

import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.text.UntrustedText;
import io.landfall.totals.statement.ShownStatement;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** A statement as aligned text. Lines that a person can take back are shown with their cells. */
public final class StatementText {
    private static final int MAX_COLUMNS = 4;
    private static final int MAX_TITLE = 20;
    private static final int MAX_WIDTH = 116;

    private StatementText() {}

    /** The lines to print; the first one is empty. */
    public static List<String> lines(Statement statement) {
        return lines(new ShownStatement(statement));
    }

    /** The same for any statement. */
    public static List<String> lines(ShownStatement shown) {
        Statement statement = shown.statement();
        int columns = Math.min(MAX_COLUMNS, statement.columns().size());
        List<List<String>> grid = new ArrayList<>();
        if (columns > 0) {
            List<String> header = new ArrayList<>(List.of(""));
            statement.columns().stream()
                    .limit(columns)
                    .forEach(title -> header.add(UntrustedText.line(title, MAX_TITLE)));
            header.add("");
            grid.add(header);
        }
        shown.balance().forEach(line -> grid.add(cells(line, columns)));
        shown.others().forEach(line -> grid.add(cells(line, columns)));
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(aligned(grid));
        if (columns < statement.columns().size()) {
            lines.add("  " + columns + " of " + statement.columns().size() + " columns of amounts; --json has all.");
        }
        statement.items().stream()
                .filter(item -> ShownStatement.canBeTakenBack(item.kind()) || item.kind() == Kind.OTHER_TABLES)
                .filter(item -> !item.excerpts().isEmpty())
                .forEach(item -> lines.addAll(excerpts(item)));
        return lines;
    }

    private static List<String> cells(ShownStatement.Line line, int columns) {
        List<String> cells = new ArrayList<>();
        cells.add((line.isDeducted() ? "  " : "") + line.label().english());
        for (int column = 0; column < columns; column++) {
            boolean isEmpty = line.amounts().isEmpty()
                    || (line.isDeducted() && line.amounts().get(column).signum() == 0);
            cells.add(isEmpty ? "" : number(line.amounts().get(column)));
        }
        // The numbers line up if each noun is as long as "lines".
        String count = line.count().english();
        cells.add(count + " ".repeat(" lines".length() - (count.length() - Math.max(0, count.indexOf(' ')))));
        return cells;
    }

    private static String number(BigDecimal amount) {
        return String.format(Locale.ROOT, "%,." + amount.scale() + "f", amount);
    }

    /** The first column to the left, and the others to the right. */
    private static List<String> aligned(List<List<String>> grid) {
        int[] widths = IntStream.range(0, grid.get(0).size())
                .map(column -> grid.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        List<String> lines = new ArrayList<>();
        for (List<String> row : grid) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String space = " ".repeat(widths[column] - row.get(column).length());
                line.append(column == 0 ? "  " + row.get(column) + space : "   " + space + row.get(column));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static List<String> excerpts(Statement.Item item) {
        String label = ShownStatement.called(item.kind()).english();
        List<String> lines =
                new ArrayList<>(List.of("", "  " + Character.toUpperCase(label.charAt(0)) + label.substring(1) + ":"));
        item.excerpts()
                .forEach(line -> lines.add("    "
                        + UntrustedText.line(place(line) + ": " + String.join(" | ", line.cells()), MAX_WIDTH - 4)));
        if (item.lines() > item.excerpts().size()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "    and %,d more%s",
                    item.lines() - item.excerpts().size(),
                    item.places().isEmpty() ? "" : "; --json has the numbers of all"));
        }
        return lines;
    }

    static String place(Statement.Excerpt line) {
        return (line.sheet().isEmpty() ? "line " : "sheet " + line.sheet() + ", row ") + line.line();
    }
}
