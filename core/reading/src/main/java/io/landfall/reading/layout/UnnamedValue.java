package io.landfall.reading.layout;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.format.record.Row;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.HeaderKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A value in a field that has neither a name nor a column, and that the first rows of its table leave empty. It is not stored. */
public record UnnamedValue(long line, String text) {

    /** The fields without a name and without a column, in their order. */
    public static IntStream fields(List<String> header, int[] columnOfField) {
        return IntStream.range(0, Math.min(header.size(), columnOfField.length))
                .filter(field -> columnOfField[field] < 0 && header.get(field).isEmpty());
    }

    /** Whether people hear of such a value. A contract may say that it ignores such fields. */
    static boolean isReported(DatasetContract contract) {
        return contract.fileRules().unexpected() != UnexpectedColumns.IGNORE
                && contract.reading().ignoredColumns().stream()
                        .map(HeaderKey::of)
                        .noneMatch(String::isEmpty);
    }

    /** The first value that a row has in these fields. */
    static Optional<UnnamedValue> in(Row row, int[] fields) {
        for (int field : fields) {
            if (!row.isBlank(field)) {
                return Optional.of(new UnnamedValue(row.line(), row.text(field)));
            }
        }
        return Optional.empty();
    }

    void report(DatasetContract contract, Decisions decisions) {
        if (isReported(contract)) {
            Message place =
                    Message.of("reading.unnamed-value").with("line", line).with("value", Decisions.shown(text));
            decisions.check(new Check(Check.Kind.NOTHING_LEFT_BEHIND, Check.State.FAILS, place));
        }
    }
}
