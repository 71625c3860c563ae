package io.landfall.contract.dataset;

import io.landfall.contract.internal.mark.Mark;
import java.io.UncheckedIOException;
import java.util.List;

/** Parses {@code landfall.marks}. */
final class MarksParser {
    private MarksParser() {}

    static List<Mark> read(KeyEntry entry) {
        List<Mark> marks;
        try {
            marks = Mark.listOf(entry.value());
        } catch (UncheckedIOException e) {
            entry.problems()
                    .value(entry.place(), "must be a list of marks, such as [{mark: no-data, like: {starts: Page}}]");
            return List.of();
        }
        if (!marks.isEmpty()) {
            entry.requireNotStrict();
        }
        for (int i = 0; i < marks.size(); i++) {
            if (!marks.get(i).hasContent()) {
                entry.problems()
                        .value(
                                entry.place().appendIndex(i),
                                "needs " + needs(marks.get(i).mark()));
            }
        }
        return List.copyOf(marks);
    }

    private static String needs(Mark.Kind kind) {
        return switch (kind) {
            case READ_SHEET, ONLY_SHEET, LEAVE_SHEET -> "a value: the name of the sheet";
            case CHARSET -> "a value: UTF-8, UTF-16 or a charset with one byte a character";
            case DELIMITER -> "a value: a punctuation sign, a tab, spaces, aligned or ruled";
            case HEADER, NO_HEADER -> "names: the texts of the header";
            case TRANSPOSED -> "names: the first cells of at least two lines";
            case COLUMNS -> "names: the first and the last header";
            case ROWS_AFTER, ROWS_BEFORE, SUBTOTAL, GROUP, NO_DATA, DATA -> "like: what its lines have in common";
        };
    }
}
