package io.landfall.job.sealing;

import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.storage.Footers;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether a file's ranges account for every byte and every row of it, by the parts' own footers. */
final class Balance {
    private Balance() {}

    /**
     * Checks the results of all ranges, in order.
     *
     * @return what doesn't balance, or empty
     */
    static Optional<Message> problem(LandedFile file, List<RangeResult> results, Footers footers) throws IOException {
        if (results.size() != file.ranges().size()) {
            return Optional.of(Message.of("balance.results")
                    .with("results", results.size())
                    .with("ranges", file.ranges().size()));
        }
        int next = 0;
        for (int entry = 0; entry < file.entries().size(); entry++) {
            long covered = file.entries().get(entry).start();
            for (; next < results.size() && file.ranges().get(next).entry() == entry; next++) {
                RangeResult result = results.get(next);
                RecordRange range = file.ranges().get(next);
                if (result.range() != next || result.start() != covered || result.end() != range.end()) {
                    return Optional.of(Message.of("balance.range-bounds")
                            .with("range", result.range())
                            .with("start", result.start())
                            .with("end", result.end())
                            .with("expectedStart", covered)
                            .with("expectedEnd", range.end()));
                }
                covered = result.end();
                Optional<Message> problem = rowProblem(range, result);
                if (problem.isPresent()) {
                    return problem;
                }
            }
            long end = file.entries().get(entry).end();
            if (covered != end) {
                return Optional.of(Message.of("balance.entry-end")
                        .with("entry", entry)
                        .with("covered", covered)
                        .with("end", end));
            }
        }
        return next == results.size()
                ? partProblem(file, results, footers)
                : Optional.of(Message.of("balance.extra-range").with("range", next));
    }

    private static Optional<Message> rowProblem(RecordRange range, RangeResult result) {
        RowCounts rows = result.rows();
        if (rows.read() != range.rows()) {
            return Optional.of(Message.of("balance.records")
                    .with("range", range.index())
                    .with("landed", range.rows())
                    .with("parsed", rows.read()));
        }
        long bad = rows(result, true);
        long good = rows(result, false);
        return rows.balance() && good == rows.stored() && bad == rows.quarantined()
                ? Optional.empty()
                : Optional.of(Message.of("balance.rows")
                        .with("range", range.index())
                        .with("read", rows.read())
                        .with("stored", good)
                        .with("rejected", bad)
                        .with("skipped", rows.skipped()));
    }

    private static long rows(RangeResult result, boolean quarantined) {
        return result.parts().stream()
                .filter(part -> part.kind() != Part.Kind.TABLE)
                .filter(part -> (part.kind() == Part.Kind.QUARANTINE) == quarantined)
                .mapToLong(Part::rows)
                .sum();
    }

    private static Optional<Message> partProblem(LandedFile file, List<RangeResult> results, Footers footers)
            throws IOException {
        Map<Part, Long> rows = new LinkedHashMap<>();
        for (RangeResult result : results) {
            for (Part part : result.parts()) {
                rows.merge(new Part(part.kind(), part.path(), 0, part.bytes()), part.rows(), Long::sum);
            }
        }
        for (Map.Entry<Part, Long> part : rows.entrySet()) {
            long inFooter = footers.rows(part.getKey(), file.file());
            if (inFooter != part.getValue()) {
                return Optional.of(Message.of("balance.footer")
                        .with("path", part.getKey().path())
                        .with("footer", inFooter)
                        .with("written", part.getValue()));
            }
        }
        return Optional.empty();
    }
}
