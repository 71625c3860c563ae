package io.landfall.history.unusual;

import io.landfall.audit.folder.JoinAudit;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.reading.header.HeaderHistory.Field;
import io.landfall.reading.header.Likeness;
import io.landfall.reading.row.CellKind;
import io.landfall.rows.profile.ColumnFigures;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds values that have gone to another column, by the {@link Profile}s of two files. */
final class MovedValues {
    private MovedValues() {}

    /**
     * Whether the values that a column had in the file before are now in another one: the same texts, or a sum of the same size. They
     * must be new there, since a file may well have only debits, and the next only credits.
     *
     * @param earlier the usual files of its sender, the latest first
     */
    static Optional<Finding> finding(Profile file, List<Profile> earlier, Column column, DatasetContract contract) {
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        Profile before = earlier.get(0);
        if (!hasLost(file.of(column), before.of(column))) {
            return Optional.empty();
        }
        Field lost = field(before, column);
        List<Column> begun = contract.columns().stream()
                .filter(other -> earlier.stream().allMatch(peer -> hasLost(peer.of(other), file.of(other))))
                .toList();
        boolean isSizeEnough = contract.overview().sums().contains(column.name())
                && (begun.size() <= JoinAudit.MANY_COLUMNS
                        || contract.overview().total().equals(Optional.of(column.name())));
        return begun.stream()
                .filter(other -> Likeness.ofValues(lost, field(file, other))
                        == (isSizeEnough ? Likeness.LIKE_VALUES : Likeness.SAME_VALUES))
                .findFirst()
                .map(other -> new Finding(
                        Message.of("unusual.moved")
                                .with("column", called(column, other))
                                .with("other", called(other, column))
                                .with("file", before.file().name()),
                        next -> hasLost(next.of(column), before.of(column))
                                && hasLost(before.of(other), next.of(other))));
    }

    /** A file may have one header twice. */
    private static String called(Column column, Column other) {
        return column.title().equals(other.title()) ? column.name() : column.title();
    }

    /** Whether a column has none of the values that it has in another file. */
    private static boolean hasLost(ColumnFigures own, ColumnFigures other) {
        return other.filled() > 0
                && (own.filled() == 0
                        || (!own.values().isEmpty()
                                && !other.values().isEmpty()
                                && Collections.disjoint(
                                        own.values().keySet(), other.values().keySet())));
    }

    /** Its size stands for the values of a number. */
    private static Field field(Profile file, Column column) {
        ColumnFigures figures = file.of(column);
        return new Field(
                column.source(),
                CellKind.of(column.type()),
                figures.nonZero() > 0
                        ? List.of(
                                BigDecimal.valueOf(Math.exp(figures.logSize())).toPlainString())
                        : List.copyOf(figures.values().keySet()));
    }
}
