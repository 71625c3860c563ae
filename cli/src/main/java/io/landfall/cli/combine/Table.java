package io.landfall.cli.combine;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.Measure;
import io.landfall.history.comparison.Figure;
import io.landfall.reading.check.UnstoredRows.Held;
import io.landfall.rows.export.JoinRejects;
import io.landfall.rows.export.JoinedColumn;
import io.landfall.totals.remark.Remark;
import io.landfall.totals.statement.JoinedStatement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What was written of one dataset.
 *
 * @param files how many have rows that count
 * @param senders those of these files
 * @param months the number of rows in each; those without a date are under an empty text
 * @param candidates the sums of the columns that may be amounts, if there are no figures
 * @param held what the rejected rows hold of each plain sum, the main one first
 * @param rejectedFile exists only if rows are rejected
 * @param otherFiles those of the folder's other tables
 * @param reasons of the rejected rows
 * @param overPeriods the remarks on a form's total of all months
 */
record Table(
        DatasetContract contract,
        Path file,
        int files,
        List<String> senders,
        List<JoinedColumn> columns,
        Map<String, Long> months,
        List<Figure> figures,
        List<Figure> candidates,
        long rejected,
        Map<String, Held> held,
        Path rejectedFile,
        Set<String> otherFiles,
        LeftOut leftOut,
        List<JoinRejects.Reason> reasons,
        List<Remark> overPeriods) {
    /** The remarks on sums over periods that no one has confirmed. */
    List<Remark> doubts() {
        return overPeriods.stream()
                .filter(remark -> remark.kind() == Remark.Kind.ASSUMED)
                .toList();
    }

    JoinedStatement statement() {
        return leftOut.statement();
    }

    /** Why rows are rejected, each with an example. They have external text. */
    List<String> rejections() {
        return reasons.stream()
                .map(reason -> Summary.count(reason.rows(), "row") + (reason.rows() == 1 ? ": " : ", such as ")
                        + reason.file() + ", line " + reason.line() + ": " + reason.text())
                .toList();
    }

    long rows() {
        return months.values().stream().mapToLong(Long::longValue).sum();
    }

    boolean hasOneUnit(Measure measure) {
        return hasOneUnit(figures, measure);
    }

    static boolean hasOneUnit(List<Figure> figures, Measure measure) {
        return figures.stream()
                .anyMatch(figure ->
                        figure.measure().equals(measure) && figure.unit().isEmpty());
    }

    /** Without the remarks on files of other tables. */
    <T> Map<String, T> own(Map<String, T> byFile) {
        Map<String, T> own = new TreeMap<>(byFile);
        own.keySet().removeAll(otherFiles);
        return own;
    }
}
