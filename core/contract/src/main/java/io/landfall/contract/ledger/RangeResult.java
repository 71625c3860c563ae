package io.landfall.contract.ledger;

import java.util.List;
import java.util.Map;

/**
 * What became of one record-aligned range of a landed file.
 *
 * @param range index of the range, from 0
 * @param start first byte in the raw file
 * @param end byte after the last
 * @param rejectsByRule quarantined rows by the first rule that each broke
 * @param parts parts of the range; a range without good or bad rows has none of that kind
 */
public record RangeResult(
        int range, long start, long end, RowCounts rows, Map<String, Long> rejectsByRule, List<Part> parts) {

    public RangeResult {
        rejectsByRule = Map.copyOf(rejectsByRule);
        parts = List.copyOf(parts);
    }

    /**
     * The result after good rows were computed anew.
     *
     * @param stored those that are stored now
     * @param rejected those that are rejected; the others are left out
     * @param rules quarantined rows by rule, with those from before
     */
    public RangeResult computed(long stored, long rejected, Map<String, Long> rules, List<Part> others) {
        long quarantined = rows.quarantined() + rejected;
        RowCounts now = new RowCounts(rows.read(), stored, quarantined, rows.read() - stored - quarantined);
        return new RangeResult(range, start, end, now, rules, others);
    }

    /** The same result without parts. */
    RangeResult erased() {
        return withParts(List.of());
    }

    /** The same result after some parts were written anew. */
    RangeResult withLengths(Map<String, Long> bytesByPath) {
        return withParts(parts.stream()
                .map(part -> new Part(
                        part.kind(), part.path(), part.rows(), bytesByPath.getOrDefault(part.path(), part.bytes())))
                .toList());
    }

    RangeResult withParts(List<Part> others) {
        return new RangeResult(range, start, end, rows, rejectsByRule, others);
    }
}
