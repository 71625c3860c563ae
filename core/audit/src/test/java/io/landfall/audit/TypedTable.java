package io.landfall.audit;

import io.landfall.format.record.Row;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** A table that a test types as lines with {@code |} between the cells. The first line is the header, and a line that begins with {@code -} is in no row. */
class TypedTable implements Rows {

    private final List<Field> fields = new ArrayList<>();
    private final List<Row> cells = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();

    /** A header that ends with {@code #} is that of a figure, and "Day" that of a date. {@code a>b} is a cell a that is stored as b. */
    TypedTable(String text) {
        List<String> lines = text.lines().toList();
        int amounts = 0;
        for (String name : lines.get(0).split("\\|", -1)) {
            Field.Type type =
                    name.endsWith("#") ? Field.Type.FIGURE : name.equals("Day") ? Field.Type.DATE : Field.Type.TEXT;
            fields.add(
                    name.isEmpty()
                            ? Field.UNREAD
                            : new Field(
                                    name.replace("#", ""),
                                    type,
                                    type == Field.Type.FIGURE ? amounts++ : -1,
                                    BigDecimal.ONE));
        }
        cells.add(row(1, lines.get(0).replace("#", "")));
        for (int at = 1; at < lines.size(); at++) {
            String line = lines.get(at);
            cells.add(row(at + 1, line.replaceFirst("^-", "").replaceAll("(?<=[^|])>[^|]*|>(?=\\D)[^|]*", "")));
            if (!line.startsWith("-")) {
                rows.add(row(at + 1, line.replaceAll("[^|]*>", "")));
            }
        }
    }

    /** The kind and the lines of each fault of a table about which no one has decided anything. */
    static List<String> faults(String text) throws IOException {
        return new TypedTable(text)
                .audit(AuditedTable.Decided.NOTHING).faults().stream()
                        .map(fault -> fault.kind() + " " + fault.lines())
                        .toList();
    }

    private static Row row(int line, String text) {
        return new Row(line, List.of(text.split("\\|", -1)));
    }

    AuditedTable.Columns columns() {
        return new AuditedTable.Columns(fields, (char) 0, true);
    }

    Findings audit(AuditedTable.Decided decided) throws IOException {
        Audit audit = new Audit(fields.stream()
                .filter(field -> field.amount() >= 0)
                .map(Field::name)
                .toList());
        audit.add(new AuditedTable(
                0,
                "",
                columns(),
                taker -> {
                    for (Row row : cells) {
                        taker.take(row);
                    }
                },
                batches -> batches.accept(this),
                rows.size(),
                decided));
        return audit.findings();
    }

    @Override
    public int size() {
        return rows.size();
    }

    @Override
    public long line(int row) {
        return rows.get(row).line();
    }

    @Override
    public boolean isRejected(int row) {
        return false;
    }

    @Override
    public double[] numbers(int field) {
        boolean isDate = fields.get(field).type() == Field.Type.DATE;
        return rows.stream()
                .map(row -> row.text(field))
                .mapToDouble(text -> text.isEmpty()
                        ? Double.NaN
                        : isDate ? (double) LocalDate.parse(text).toEpochDay() : Double.parseDouble(text))
                .toArray();
    }

    @Override
    public boolean isMissing(int row, int field) {
        return rows.get(row).isBlank(field);
    }

    @Override
    public String text(int row, int field) {
        return fields.get(field).type() == Field.Type.TEXT ? rows.get(row).text(field) : "";
    }

    @Override
    public String record(int row) {
        return "";
    }
}
