package io.landfall.drafting.column;

import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.layout.UnreadValues;
import io.landfall.reading.question.DraftQuestions;
import io.landfall.reading.row.CellKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks about the {@link UnreadValues} in the first file of a draft. */
public final class DraftDoubts {
    private DraftDoubts() {}

    /** Asks if there is a doubt. Returns whether files with the same doubt shall wait. */
    public static boolean staysOpen(FileSample file, Questions questions) {
        FileSample.Table table = file.tables().get(0);
        List<ColumnProfile> columns = table.columns();
        if (!table.found().isGrid()
                || !columns.stream()
                        .map(column -> column.field)
                        .toList()
                        .equals(IntStream.range(0, table.found().names().size())
                                .boxed()
                                .toList())) {
            return false;
        }
        Optional<UnreadValues.Sign> sign = new UnreadValues(
                        table.found().names(),
                        columns.stream().map(DraftDoubts::kind).toList(),
                        (field, text) -> columns.get(field).missingWords.contains(text))
                .among(file.firstRows());
        return sign.isPresent()
                && questions
                        .choose(DraftQuestions.unread(
                                sign.get().subject(),
                                sign.get().text(),
                                sign.get().isUsable()))
                        .filter(choice -> choice.value().equals(Decisions.KEEP))
                        .isEmpty();
    }

    /** Codes, bounds and amounts in several currencies are understood, and are text on purpose. */
    private static CellKind kind(ColumnProfile column) {
        CellKind kind = ColumnTypes.kind(column);
        long understood = Stream.of(Sign.NUMBER, Sign.BOUND, Sign.DOTTED, Sign.MISSING_WORD)
                .mapToLong(column::count)
                .sum();
        return kind == CellKind.TEXT
                        && 10 * understood >= 9 * column.count(Sign.VALUE)
                        && !column.numbers.hasUnclearSides()
                ? CellKind.EMPTY
                : kind;
    }
}
