package io.landfall.audit;

import io.landfall.format.record.Row;
import io.landfall.format.record.RowMarks;
import io.landfall.format.value.RowLabels;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the stored rows of a table look like, apart from their figures. */
final class Looks {

    /** A trait is usual if one in so many rows has it. */
    private static final int USUAL = 20;

    private final List<Field> fields;
    private final int[] identifying;
    private final int[] filled;
    private final int[] longest;
    private final int[] withDigits;
    private final Map<Object, Integer> traits = new HashMap<>();
    private final BitSet haveMissingWords = new BitSet();
    private boolean haveDerivedWords;
    private int rows;

    /**
     * The look of one line.
     *
     * @param names the identifying fields that it fills
     */
    record Look(BitSet names, RowMarks marks, boolean hasFormula, TotalLabel label, boolean namesStatistic) {}

    Looks(List<Field> fields) {
        this.fields = fields;
        this.identifying = Field.where(fields, Field::identifies);
        this.filled = new int[fields.size()];
        this.longest = new int[fields.size()];
        this.withDigits = new int[fields.size()];
    }

    void add(Row row) {
        Look look = of(row, false);
        haveDerivedWords |= rows < USUAL && hasDerivedWord(row);
        rows++;
        look.names.stream().forEach(field -> {
            filled[field]++;
            if (rows <= USUAL && Vocabulary.isMissing(row.text(field))) {
                haveMissingWords.set(field);
            }
            withDigits[field] += hasDigit(row.text(field)) ? 1 : 0;
            longest[field] = Math.max(longest[field], row.text(field).length());
        });
        Stream.of(look.names, look.marks, look.hasFormula, look.label)
                .forEach(trait -> traits.merge(trait, 1, Integer::sum));
    }

    Look of(Row row) {
        return of(row, true);
    }

    private Look of(Row row, boolean mayMisfit) {
        BitSet names = new BitSet();
        TotalLabel label = TotalLabel.NONE;
        for (int field : identifying) {
            names.set(field, !row.isBlank(field) && !(mayMisfit && misfits(row, field)));
        }
        for (int field = 0; field < row.size(); field++) {
            if (!row.isBlank(field) && row.type(field).isWritten()) {
                TotalLabel own = TotalLabel.of(row.text(field));
                label = own.compareTo(label) > 0 ? own : label;
            }
        }
        // A line that has its date and several other names may be called anything.
        if (mayMisfit
                && label == TotalLabel.SURE
                && usual().length > 2
                && IntStream.of(usual()).allMatch(names::get)) {
            label = TotalLabel.POSSIBLE;
        }
        RowMarks marks = row.marks();
        int indent = marks.indent() + RowLabels.indent(row, 0) + RowLabels.indent(row, 1);
        return new Look(
                names,
                new RowMarks(marks.outline(), indent, marks.bold()),
                row.hasSum(),
                label,
                mayMisfit && names.stream().mapToObj(row::text).anyMatch(RowLabels::mentionsStatistic));
    }

    private boolean misfits(Row row, int field) {
        return fields.get(field).type() == Field.Type.DATE
                ? !Cells.isDate(row, field)
                : !haveMissingWords.get(field) && Vocabulary.isMissing(row.text(field));
    }

    /**
     * Whether anything sets a line apart from the rows. A word of totals within a name does so only if no row has one, and the line has no
     * other name.
     */
    boolean isUnlike(Look look) {
        return look.label == TotalLabel.SURE
                || (look.label == TotalLabel.POSSIBLE && count(look.label) == 0 && look.names.cardinality() < 2)
                || (look.namesStatistic && look.names.cardinality() < 2)
                || (lacksNames(look) && isRare(look.names))
                || (look.hasFormula && isRare(true))
                || count(look.marks) == 0
                || (look.marks.bold() && isRare(look.marks));
    }

    private boolean lacksNames(Look look) {
        int[] usual = usual();
        long missing =
                IntStream.of(usual).filter(field -> !look.names.get(field)).count();
        return missing > 0 && 3 * missing >= usual.length;
    }

    /** The identifying fields that most rows fill. */
    private int[] usual() {
        return IntStream.of(identifying)
                .filter(field -> 4 * filled[field] > 3 * rows)
                .toArray();
    }

    private boolean isRare(Object trait) {
        return USUAL * count(trait) <= rows;
    }

    private int count(Object trait) {
        return traits.getOrDefault(trait, 0);
    }

    /** Whether a line without figures fills several fields, and just as rows fill them. A word may stand for its price. */
    boolean namesARow(Row row, Look look, boolean hasWordForFigure) {
        return look.names.cardinality() > (hasWordForFigure ? 0 : 1)
                && count(look.names) > 0
                && !isUnlike(look)
                && look.names.stream().allMatch(field -> fits(row.text(field), field));
    }

    /** Whether a line has only a text in the first field, and that text could name a row. */
    boolean continuesFirstField(Row row, Look look) {
        int field = look.names.nextSetBit(0);
        if (row.filled() != 1 || field < 0 || field != identifying[0] || 10 * filled[field] < 9 * rows) {
            return false;
        }
        String text = row.text(field);
        return count(look.marks) > 0
                && !row.isBanner()
                && look.label == TotalLabel.NONE
                && fits(text, field)
                && Character.isLetterOrDigit(text.charAt(0))
                && text.length() <= longest[field] + longest[field] / 4
                && !text.contains(":")
                && !text.endsWith(".");
    }

    /** A signature and a note fit no field, and a word fits none of codes. */
    private boolean fits(String text, int field) {
        return !text.contains("__")
                && !text.endsWith(":")
                && (field != identifying[0] || !Vocabulary.starts(Meaning.FOOTNOTE, text))
                && (hasDigit(text) || withDigits[field] < filled[field]);
    }

    private static boolean hasDigit(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    /** Whether a line has a word of derived lines, and is unlike the rows or has it unlike them. A unit may be a percent. */
    boolean isCalledDerived(Row row, Look look) {
        return hasDerivedWord(row) && (!haveDerivedWords || isUnlike(look));
    }

    /** Whether a text says that its line is derived. That proves nothing, but makes a match likelier. */
    private static boolean hasDerivedWord(Row row) {
        return row.texts().stream()
                .anyMatch(text -> text.contains("%")
                        || TotalLabel.of(text) != TotalLabel.NONE
                        || RowLabels.mentionsStatistic(text)
                        || Vocabulary.occursIn(Meaning.BALANCE, text));
    }
}
