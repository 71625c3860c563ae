package io.landfall.totals.table;

import io.landfall.contract.text.FormulaEscape;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes rows as CSV with a header. A missing value is nothing. */
public final class RowsCsv implements RowWriter {
    /** How an output was released; programs rely on its bytes. */
    public enum Dialect {
        /** An empty text is {@code ""}. */
        ANSWER(',', "\n"),
        /** The same, and a text with {@code #} has quotes, since that may begin a comment. */
        FILE(',', "\n"),
        RUSSIAN_FILE(';', "\n"),
        /** An empty text is nothing, and one with outer blanks has quotes. */
        CORRECTIONS(',', "\r\n");

        private final char separator;
        private final String lineEnd;

        Dialect(char separator, String lineEnd) {
            this.separator = separator;
            this.lineEnd = lineEnd;
        }
    }

    static final Pattern OUTER_BLANK = Pattern.compile("\\A\\s|\\s\\z");

    private final Appendable out;
    private final Dialect dialect;
    private final boolean isExact;
    private final StringBuilder line = new StringBuilder();

    /** Writes the header. Unless texts shall be exact, none of them is a {@linkplain FormulaEscape formula}. */
    public RowsCsv(Appendable out, Dialect dialect, boolean isExact, List<String> header) throws IOException {
        this.out = out;
        this.dialect = dialect;
        this.isExact = isExact;
        add(header.toArray());
    }

    @Override
    public void add(@Nullable Object[] row) throws IOException {
        for (Object value : row) {
            if (value != null) {
                line.append(value instanceof String text ? cell(text) : CsvValues.text(value));
            }
            line.append(dialect.separator);
        }
        endLine();
    }

    /** The values of a row as a database spells them. */
    public interface Spelled {
        @Nullable
        String at(int index) throws SQLException;
    }

    /**
     * Writes a row of a query.
     *
     * @param plain whether each column has values such as numbers, which need no quotes and are no formulas
     */
    public void addSpelled(Spelled row, List<Boolean> plain) throws SQLException, IOException {
        for (int i = 0; i < plain.size(); i++) {
            String value = row.at(i);
            if (value != null) {
                line.append(plain.get(i) ? value : cell(value));
            }
            line.append(dialect.separator);
        }
        endLine();
    }

    private void endLine() throws IOException {
        line.setLength(Math.max(0, line.length() - 1)); // the last separator
        out.append(line.append(dialect.lineEnd));
        line.setLength(0);
    }

    private String cell(String value) {
        String text = isExact ? value : FormulaEscape.escape(value);
        return needsQuotes(text) ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    private boolean needsQuotes(String text) {
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next == dialect.separator || next == '"' || next == '\n' || next == '\r') {
                return true;
            }
        }
        return switch (dialect) {
            case ANSWER -> text.isEmpty();
            case FILE, RUSSIAN_FILE -> text.isEmpty() || text.indexOf('#') >= 0;
            case CORRECTIONS -> OUTER_BLANK.matcher(text).find();
        };
    }
}
