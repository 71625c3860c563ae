package io.landfall.bot.notice.receipt;

import io.landfall.totals.statement.ShownStatement;
import java.util.List;
import java.util.Optional;

/**
 * What became of a file, for its sender. All texts are plain, and may quote the file.
 *
 * @param statement empty unless lines with figures were left out that are no proven sums
 * @param lines rows, period and totals
 * @param remarks what was left out, or why the file was not taken
 * @param isComplete false while period and totals are still to come
 */
public record Receipt(
        String headline,
        Optional<ShownStatement> statement,
        List<Line> lines,
        List<String> remarks,
        boolean isComplete) {
    public Receipt {
        lines = List.copyOf(lines);
        remarks = List.copyOf(remarks);
    }

    /** A figure and what it is. */
    public record Line(String label, String value) {}
}
