package io.landfall.engine.layout.row;

import io.landfall.engine.value.TotalLabel;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.format.record.Row;
import java.util.regex.Pattern;

/** Recognises lines that are written for the reader: rules, headings and footnotes. When in doubt a line is data. */
public final class Remarks {
    private static final Pattern MARK = Pattern.compile("[*#†©¹²³]|//|\\(?\\d\\) |\\[\\d] |\\(\\d+ \\p{L}");

    /** A number before a whole sentence. */
    private static final Pattern NUMBERED = Pattern.compile("\\d{1,2}[.)]? ?\\p{Lu}\\S*+ \\S++ .{2,1000}\\p{L}{4}\\.");

    private Remarks() {}

    /** Whether a row is a line of dashes or the like. */
    public static boolean isSeparator(Row row) {
        if (!row.type(0).isWritten()) {
            return false;
        }
        boolean isLong = false;
        for (String cell : row.cells()) {
            for (int i = 0; i < cell.length(); i++) {
                if ("-=_*~`+|─—═ ".indexOf(cell.charAt(i)) < 0) {
                    return false;
                }
            }
            isLong |= cell.strip().length() >= 3;
        }
        return isLong;
    }

    /** Whether a row that is not blank lacks what rows of data have. */
    public static boolean isLoose(Row row, RowShape shape) {
        if (shape.used() < 2 || row.size() == 0) {
            return false;
        }
        int filled = row.filled();
        if (filled >= shape.used() && shape.hasValue(row)) {
            return false;
        }
        if (row.isBanner() && shape.used() > 2) {
            return true;
        }
        if (filled < shape.used()
                && (row.text(0).endsWith(":") || (row.size() < shape.width() && filled <= 2 && isMarked(row)))) {
            return true;
        }
        if (2 * filled <= shape.used()
                && shape.kinds().get(0).isTyped()
                && shape.fit(row).good() == 0
                && CellKind.of(row.text(0)) == CellKind.TEXT) {
            return true;
        }
        return shape.hasTypes()
                ? !shape.hasValue(row) && (filled < shape.used() || isMarked(row))
                : filled == 1 || (row.size() < shape.width() && isMarked(row));
    }

    /** Whether a row is the balance that a statement opens or closes with. */
    static boolean isBalance(Row row, RowShape shape) {
        return Totals.lacksIdentity(row, shape)
                && Vocabulary.starts(Meaning.BALANCE, row.texts().get(0));
    }

    /** Whether a row begins as footnotes do. */
    static boolean isMarked(Row row) {
        String text = row.texts().get(0);
        return MARK.matcher(text).lookingAt()
                || (row.filled() == 1 && NUMBERED.matcher(text).matches())
                || text.contains(": ")
                || row.texts().stream().anyMatch(cell -> cell.contains("____"))
                || text.endsWith(":")
                || Vocabulary.starts(Meaning.FOOTNOTE, text)
                || TotalLabel.of(text) == TotalLabel.SURE;
    }

    /** Whether a row resembles a numbered footnote only as the rows of its table do. */
    static boolean isNumberedItem(Row row, Frame frame) {
        return NUMBERED.matcher(row.text(0)).matches()
                && !MARK.matcher(row.text(0)).lookingAt()
                && frame.below().stream()
                        .filter(other -> other.filled() > 1)
                        .anyMatch(other -> NUMBERED.matcher(other.text(0)).matches());
    }

    /** Whether a loose row could be stored: it is complete, and has no words in place of values. */
    static boolean couldBeData(Row row, RowShape shape) {
        return row.size() >= shape.width() && shape.fit(row).bad() == 0;
    }

    /**
     * Whether a loose row below the last row of data begins a footer.
     *
     * @param isApart whether a blank line, a rule or a total is above it
     */
    static boolean beginsFooter(Row row, RowShape shape, boolean isApart) {
        String text = row.texts().get(0);
        int words = Vocabulary.wordsOf(text).split(" ", -1).length;
        if (row.isBanner() || (row.isOfSheet() && isApart && (shape.hasTypes() || isMarked(row)))) {
            return true;
        }
        if (couldBeData(row, shape)) {
            return row.filled() <= 2
                    && (isApart ? isMarked(row) || words >= 3 : shape.hasTypes() && isMarked(row) && row.filled() == 1);
        }
        boolean isProse =
                words >= 2 && (shape.kinds().get(0).isTyped() || (row.ended() && row.filled() == 1 && words >= 4));
        return isApart || isMarked(row) || isProse;
    }
}
