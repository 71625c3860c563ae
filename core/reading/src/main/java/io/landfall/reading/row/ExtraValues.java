package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.SideWords;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.HeaderQuestions;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rows of a text that have one value behind the last column, such as a remark. A delimiter within a value looks the same, but it
 * moves the last number or date into the next field. So a word in that field shows that all figures are in their places. Where texts follow,
 * the last of them must also be one that complete rows have there.
 */
final class ExtraValues {
    /** One or two such rows are more likely damaged. */
    private static final int MIN_ROWS = 3;

    private static final int MAX_KNOWN = 5_000;

    private final Set<String> lastOfComplete = new HashSet<>();
    private final Set<String> lastOfLonger = new HashSet<>();
    private final RowShape shape;
    private final int lastTyped;
    private long count;
    private long firstLine;
    private String firstValue = "";
    private boolean areInPlace = true;

    ExtraValues(RowShape shape) {
        this.shape = shape;
        this.lastTyped = IntStream.range(0, shape.width())
                .filter(field -> shape.kinds().get(field).isTyped())
                .max()
                .orElse(-1);
    }

    void add(Row row) {
        boolean isLonger = row.size() > shape.width() && row.extent() > shape.width();
        Set<String> lastTexts = isLonger ? lastOfLonger : lastOfComplete;
        if (lastTyped < shape.width() - 1 && !row.isOfSheet() && lastTexts.size() < MAX_KNOWN) {
            lastTexts.add(row.text(shape.width() - 1));
        }
        if (!isLonger) {
            return;
        }
        areInPlace = areInPlace && isInPlace(row);
        if (count++ == 0) {
            firstLine = row.line();
            firstValue = row.text(shape.width());
        }
    }

    private boolean isInPlace(Row row) {
        return !row.isOfSheet()
                && !row.misquoted()
                && row.extent() == shape.width() + 1
                && lastTyped >= 0
                && CellKind.of(row, lastTyped) == shape.kinds().get(lastTyped)
                && shape.fit(row).bad() == 0
                && SideWords.signOf(row.text(shape.width())) == 0
                && CellKind.of(row, lastTyped + 1) == CellKind.TEXT
                && Character.isLetter(row.text(lastTyped + 1).charAt(0));
    }

    /** Whether a person wants these rows stored without that value. If any of them may have shifted figures, all are rejected. */
    boolean areLeftOut(Decisions decisions) throws UnreadableFileException {
        return areInPlace
                && count >= MIN_ROWS
                && 5 * lastOfLonger.stream().filter(lastOfComplete::contains).count() >= 4L * lastOfLonger.size()
                && decisions
                        .decide(HeaderQuestions.extraValues(count, firstLine, firstValue))
                        .equals(Decisions.KEEP);
    }
}
