package io.landfall.chaos.files;

import io.landfall.samples.SampleColumn;
import io.landfall.samples.SampleError;
import io.landfall.samples.SampleRow;
import io.landfall.samples.SampleTable;
import io.landfall.samples.TextDialect;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;

/** How a file differs from what its contract declares. Such files have a dataset of their own, which asks when in doubt. */
public enum Mess {
    /** Not at all. */
    NONE(""),
    /** A title, Windows-1251, semicolons, and a total that agrees. */
    FRAMED(""),
    /** A column has another header. */
    RENAMED("COLUMN"),
    /** Like {@link #FRAMED}, but the total disagrees. */
    WRONG_TOTAL("TOTAL");

    public static final String DATASET = "chaos-messy";
    public static final String OTHER_HEADER = "water level";

    private static final int LEVEL = 3;
    private static final int KIND = 5;
    private static final TextDialect OFFICE = TextDialect.of(
            Charset.forName("windows-1251"), ';', "\r\n", '.', List.of("Уровни воды по постам за отчётный период", ""));

    private final String question;

    Mess(String question) {
        this.question = question;
    }

    /** The kinds of the questions that such a file must ask. */
    public List<String> questions() {
        return question.isEmpty() ? List.of() : List.of(question);
    }

    public static String contract() {
        return SampleTable.withErrors(1, TextDialect.PLAIN, Dialect.COMMA.columns(0))
                .contract(DATASET, "landfall.reading: ask");
    }

    /** Bad rows break only one rule, since other faults in a tiny file would rightly raise further questions. */
    SampleTable table(PlannedFile file) {
        if (this == NONE) {
            return file.dialect().table(file);
        }
        List<SampleColumn> columns = Dialect.COMMA.columns(file.id(0));
        if (this == RENAMED) {
            columns.set(LEVEL, columns.get(LEVEL).under(OTHER_HEADER));
        }
        SampleError error = columns.get(KIND).errors().get(0);
        return new SampleTable(
                this == RENAMED ? TextDialect.PLAIN : OFFICE, columns, row -> row.once(100) ? error : SampleError.NONE);
    }

    /** What stands below the rows. */
    byte[] end(PlannedFile file) {
        if (this == NONE || this == RENAMED) {
            return new byte[0];
        }
        List<String> levels = new ArrayList<>();
        file.read(row -> levels.add(row.values().get(LEVEL)));
        BigDecimal total = levels.stream()
                .filter(level -> !level.equals(SampleRow.MISSING))
                .map(BigDecimal::new)
                .reduce(BigDecimal.valueOf(this == WRONG_TOTAL ? 1_000L * file.rows() : 0), BigDecimal::add);
        return ("Итого;;;" + total.toPlainString() + ";;;\r\n").getBytes(OFFICE.charset());
    }
}
