package io.landfall.rows.correction;

import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Corrections.Drop;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Leaves rejected rows out, with a reason. They count as skipped, so the rows of the file still balance. */
public final class DropRows implements Correction {
    /** The numbers of a file's dropped rows are read with each of its ranges. */
    private static final int MAX_ROWS = 200_000;

    private final Predicate<Reject> selected;
    private final Set<Long> lines;
    private final String reason;
    private final String by;
    private final List<Long> rows = new ArrayList<>();
    private final List<RowPlace> places = new ArrayList<>();

    /** Drops the selected rows; if lines are given, only those in them. Each line must have exactly one. */
    public DropRows(Predicate<Reject> selected, Collection<Long> lines, String reason, String by) {
        this.selected = selected;
        this.lines = new TreeSet<>(lines);
        this.reason = reason;
        this.by = by;
    }

    @Override
    public Result applyTo(RejectedRecords rejects) throws IOException {
        rejects.each(this::see);
        return result(rejects.corrections());
    }

    private void see(Reject reject) {
        if (rows.size() <= MAX_ROWS
                && (lines.isEmpty() || lines.contains(reject.why().line()))
                && selected.test(reject)) {
            rows.add(reject.why().row());
            places.add(reject.place());
        }
    }

    private Result result(Corrections earlier) {
        for (long line : lines) {
            long found = places.stream().filter(place -> place.line() == line).count();
            if (found != 1) {
                return Result.refused(
                        found == 0
                                ? Message.of("correction.no-such-line").with("line", line)
                                : Message.of("correction.ambiguous").with("line", line));
            }
        }
        if (rows.isEmpty()) {
            return Result.refused(Message.of("correction.no-such-rows"));
        }
        if (rows.size()
                        + earlier.drops().stream()
                                .mapToLong(drop -> drop.rows().size())
                                .sum()
                > MAX_ROWS) {
            return Result.refused(Message.of("correction.too-many").with("max", MAX_ROWS));
        }
        return Result.done(
                earlier.with(new Drop(rows, places, reason, by)),
                Message.of("correction.rows-dropped").with("rows", rows.size()));
    }
}
