package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.io.InputStream;

/** Chooses another grammar of quotes if it leaves fewer records of a text broken. */
public final class StrayQuotes {
    private static final int FIRST_ROWS = 1_200;
    private static final int FIRST_CELLS = 100_000;

    private long broken;
    private long wrapped;
    private long strays;
    private long records;
    private boolean isCut;

    /** Where a table begins, how many names its header has, and how many cells its rows usually have. */
    public record Table(long firstLine, int names, int width) {}

    private StrayQuotes() {}

    /** The text with the best grammar. An upload that was cut inside quotes stays broken.
     *
     * @param onlyHabits whether single broken records among many stay broken too
     */
    public static TextSource repair(TextSource text, Table table, boolean onlyHabits) throws IOException {
        Syntax syntax = text.syntax();
        if (syntax.needsRewriting() || syntax.quote() != '"' || syntax.escape() != CsvDialect.NONE || !has(text, '"')) {
            return text;
        }
        StrayQuotes strict = count(text, table);
        boolean hasStrays = strict.strays >= (onlyHabits ? Math.max(2, strict.records / 10) : 1);
        if (strict.isCut || (!hasStrays && strict.wrapped == 0)) {
            return text;
        }
        TextSource escaped = text.with(Syntax.ofText(Syntax.Kind.DELIMITED, syntax.signs() + '\\'));
        if (hasStrays && has(text, '\\') && 2 * count(escaped, table).broken < strict.broken) {
            return escaped;
        }
        TextSource loose = text.with(Syntax.ofText(Syntax.Kind.LOOSE_QUOTES, syntax.signs()));
        TextSource padded = text.with(Syntax.ofText(Syntax.Kind.PADDED_QUOTES, syntax.signs()));
        loose = loose.grid(1)
                                .first(FIRST_ROWS, FIRST_CELLS)
                                .equals(padded.grid(1).first(FIRST_ROWS, FIRST_CELLS))
                        && !has(text, '\t')
                ? loose
                : padded;
        long left = count(loose, table).broken;
        // Two stray quotes can join whole rows to one record that looks right.
        return (hasStrays && left < strict.broken) || (left == 0 && table.names() > 2) ? loose : text;
    }

    private static boolean has(TextSource text, char sign) throws IOException {
        byte[] block = new byte[1 << 15];
        try (InputStream in = text.open()) {
            for (int length = in.read(block); length >= 0; length = in.read(block)) {
                if (EightBytes.indexOf((byte) sign, block, 0, length) < length) {
                    return true;
                }
            }
        }
        return false;
    }

    private static StrayQuotes count(TextSource text, Table table) throws IOException {
        StrayQuotes count = new StrayQuotes();
        text.grid(table.firstLine()).read(row -> {
            boolean isStray = row.misquoted()
                    || (!text.syntax().needsRewriting()
                            && row.cells().stream()
                                    .anyMatch(cell -> cell.startsWith(" \"") || cell.startsWith("\t\"")));
            count.records++;
            count.strays += isStray ? 1 : 0;
            count.broken += isStray || (row.size() != table.width() && row.size() != table.names()) ? 1 : 0;
            count.wrapped +=
                    row.cells().stream().anyMatch(cell -> cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0) ? 1 : 0;
            count.isCut = row.size() == 0 && !row.ended();
            return true;
        });
        return count;
    }
}
