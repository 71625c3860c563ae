package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises what is written for the reader: rules, labels of totals, balances and footnotes. */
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

    /** Whether a row has values, most of the cells that identify the others, and no sign of a total. */
    public static boolean isLikeTheRows(Row row, RowShape shape) {
        long named = shape.identifying().stream()
                .filter(field -> identifies(row, field))
                .count();
        return (named > 1 || named == shape.identifying().size())
                && !row.hasSum()
                && labelField(row) < 0
                && (shape.hasTypes()
                        ? shape.hasValue(row) || row.filled() >= shape.used()
                        : row.filled() > 1 || shape.used() < 2)
                && !(row.isBanner() || (isLabelled(row) && row.filled() < shape.used()));
    }

    /** Whether a line begins with a name and a colon, as a setting does. One with a single value may stand behind a margin. */
    public static boolean isLabelled(Row row) {
        return row.text(row.isBlank(0) && row.filled() <= 2 ? 1 : 0).endsWith(":");
    }

    /** The field with the label of a total, or -1. */
    public static int labelField(Row row) {
        int found = -1;
        for (int field = 0; field < row.size(); field++) {
            TotalLabel label =
                    row.type(field).isWritten() ? TotalLabel.of(row.cells().get(field)) : TotalLabel.NONE;
            if (label == TotalLabel.SURE) {
                return field;
            }
            found = found < 0 && label == TotalLabel.POSSIBLE ? field : found;
        }
        return found;
    }

    /** Whether a cell says what its row is about. Forms put a dash or a cross where a total has no value. */
    public static boolean identifies(Row row, int field) {
        if (!row.type(field).isWritten()) {
            return true;
        }
        String text = row.text(field);
        return text.length() > 1 || !"-–—xXхХ×".contains(text);
    }

    /** Whether a row is called like the balance that a statement opens or closes with. */
    public static boolean isBalance(Row row) {
        return row.texts().stream().limit(2).anyMatch(RowLabels::namesBalance);
    }

    /** Whether dated rows name their side of an account. A debit has the sum of its credits, and is a row. */
    public static boolean isJournal(Frame frame, RowShape shape) {
        return shape.kinds().contains(CellKind.TIME)
                && IntStream.range(0, shape.width()).anyMatch(field -> hasSides(frame.below(), field));
    }

    private static boolean hasSides(List<Row> rows, int field) {
        List<String> texts = rows.stream()
                .map(row -> row.text(field))
                .filter(text -> !text.isEmpty())
                .distinct()
                .limit(3)
                .toList();
        return texts.size() == 2 && texts.stream().allMatch(text -> Vocabulary.is(Meaning.SIDE, text));
    }

    /** Whether a row begins as footnotes do. */
    public static boolean isMarked(Row row) {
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
    public static boolean isNumberedItem(Row row, Frame frame) {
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
}
