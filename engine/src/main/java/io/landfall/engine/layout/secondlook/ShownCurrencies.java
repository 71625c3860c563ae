package io.landfall.engine.layout.secondlook;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.reading.Table;
import io.landfall.engine.layout.decision.Terms;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.SkippedLines;
import io.landfall.engine.question.ValueQuestions;
import io.landfall.engine.value.Vocabulary;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import java.util.List;

/** Asks about a column whose cells show several currencies only through their formats. The bare numbers would be added up. */
public final class ShownCurrencies {

    private ShownCurrencies() {}

    /** Checks the table of a sheet, unless its rows name their currency. */
    public static void check(Sheet sheet, Frame frame, Table table, Terms terms) throws UnreadableFileException {
        SkippedLines skipped = new SkippedLines(table.lines().skipped());
        int[] columnOfField = table.fields().columnOfField();
        for (int field = 0; field < columnOfField.length; field++) {
            List<String> currencies =
                    sheet.signs(field, line -> line >= table.lines().body() && !skipped.contains(line)).stream()
                            .map(Vocabulary::currency)
                            .filter(code -> !code.isEmpty())
                            .distinct()
                            .toList();
            if (columnOfField[field] >= 0
                    && currencies.size() > 1
                    && frame.below().stream()
                            .flatMap(row -> row.texts().stream())
                            .map(Vocabulary::currency)
                            .noneMatch(currencies::contains)) {
                Column column = terms.contract().columns().get(columnOfField[field]);
                terms.decisions().confirms(ValueQuestions.shownCurrencies(frame.scope(), column, currencies));
            }
        }
    }
}
