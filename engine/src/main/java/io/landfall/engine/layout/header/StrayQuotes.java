package io.landfall.engine.layout.header;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.reading.Syntax;
import io.landfall.engine.layout.row.Frame;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Chooses another grammar of quotes if it leaves fewer records of a text broken. */
final class StrayQuotes {
    private long broken;
    private long wrapped;
    private long strays;
    private long records;
    private boolean isCut;

    private StrayQuotes() {}

    /** The text with the best grammar. An upload that was cut inside quotes stays broken.
     *
     * @param onlyHabits whether single broken records among many stay broken too
     */
    static TextSource repair(TextSource text, Frame frame, boolean onlyHabits) throws IOException {
        Syntax syntax = text.syntax();
        if (syntax.needsRewriting() || syntax.quote() != '"' || syntax.escape() != CsvDialect.NONE || !has(text, '"')) {
            return text;
        }
        StrayQuotes strict = count(text, frame);
        boolean hasStrays = strict.strays >= (onlyHabits ? Math.max(2, strict.records / 10) : 1);
        if (strict.isCut || (!hasStrays && strict.wrapped == 0)) {
            return text;
        }
        TextSource escaped = text.with(Syntax.ofText(Syntax.Kind.DELIMITED, syntax.signs() + '\\'));
        if (hasStrays && has(text, '\\') && 2 * count(escaped, frame).broken < strict.broken) {
            return escaped;
        }
        TextSource loose = text.with(Syntax.ofText(Syntax.Kind.LOOSE_QUOTES, syntax.signs()));
        TextSource padded = text.with(Syntax.ofText(Syntax.Kind.PADDED_QUOTES, syntax.signs()));
        loose = Delimiters.head(loose.grid(1)).equals(Delimiters.head(padded.grid(1))) && !has(text, '\t')
                ? loose
                : padded;
        long left = count(loose, frame).broken;
        // Two stray quotes can join whole rows to one record that looks right.
        return (hasStrays && left < strict.broken)
                        || (left == 0 && frame.names().size() > 2)
                ? loose
                : text;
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

    private static StrayQuotes count(TextSource text, Frame frame) throws IOException {
        StrayQuotes count = new StrayQuotes();
        int width = Frame.usualSize(frame.below().size() > 2 ? frame.below() : List.of(new Row(0, frame.names())));
        text.grid(frame.firstLine()).read(row -> {
            boolean isStray = row.misquoted()
                    || (!text.syntax().needsRewriting()
                            && row.cells().stream()
                                    .anyMatch(cell -> cell.startsWith(" \"") || cell.startsWith("\t\"")));
            count.records++;
            count.strays += isStray ? 1 : 0;
            count.broken += isStray
                            || (row.size() != width
                                    && row.size() != frame.names().size())
                    ? 1
                    : 0;
            count.wrapped += Frame.lineAfter(row) > row.line() + 1 ? 1 : 0;
            count.isCut = row.size() == 0 && !row.ended();
            return true;
        });
        return count;
    }
}
