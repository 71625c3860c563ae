package io.landfall.history.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.rows.profile.ColumnFigures;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares the values of one column: their size, how many are empty, and which occur. */
final class ValueChecks {
    /** Seasons move a size by less; a misplaced decimal sign by more. */
    private static final double SIZE_LIMIT = Math.log(6);

    /** The limit where files or values are too few to show how much sizes vary. */
    private static final double WIDE_SIZE_LIMIT = Math.log(30);

    private static final int MIN_VALUES = 10;
    private static final double EMPTY_LIMIT = 0.4;

    /** A text that fewer rows have is a comment, which people write when they like. */
    private static final double MIN_FILLED_TEXT = 0.8;

    /** Fewer values may be missing by chance. */
    private static final int MIN_MISSING = 5;

    private static final int MAX_NAMED = 5;

    private ValueChecks() {}

    static Optional<Finding> size(Profile file, List<Profile> peers, Column column) {
        ColumnFigures own = file.of(column);
        if (own.nonZero() == 0) {
            return zeros(file, peers, column);
        }
        double distance = Double.MAX_VALUE;
        for (Profile peer : peers) {
            if (peer.of(column).nonZero() > 0) {
                distance = Math.min(
                        distance, Math.abs(own.logSize() - peer.of(column).logSize()));
                if (distance < SIZE_LIMIT) {
                    return Optional.empty();
                }
            }
        }
        List<Profile> known =
                peers.stream().filter(peer -> peer.of(column).nonZero() > 0).toList();
        boolean hasFewFiles = known.size() < Baseline.MIN_FILES;
        boolean hasFewValues = own.nonZero() < MIN_VALUES;
        if (known.isEmpty() || (hasFewFiles && hasFewValues)) {
            return Optional.empty();
        }
        double spread = logSize(known, column, 0.75) - logSize(known, column, 0.25);
        if (distance < Math.max(2 * spread, hasFewFiles || hasFewValues ? WIDE_SIZE_LIMIT : SIZE_LIMIT)) {
            return Optional.empty();
        }
        double usual = logSize(known, column, 0.5);
        double change = own.logSize() - usual;
        long factor = rounded(Math.exp(Math.abs(change)));
        Message files = Comparison.among(file, known);
        Message reason = change > 0
                ? Message.of("unusual.larger")
                        .with("column", column.title())
                        .with("factor", factor)
                        .with("files", files)
                : Message.of("unusual.smaller")
                        .with("column", column.title())
                        .with("factor", factor)
                        .with("files", files);
        return Optional.of(Finding.of(reason, file, other -> other.of(column).logSize(), usual));
    }

    private static double logSize(List<Profile> peers, Column column, double quantile) {
        return Comparison.quantile(
                peers.stream().mapToDouble(peer -> peer.of(column).logSize()), quantile);
    }

    /** A power of ten if one is near, since that is the likely mistake; else one significant digit. */
    private static long rounded(double factor) {
        double digits = Math.log10(factor);
        double unit = Math.pow(10, Math.floor(digits));
        return Math.round(
                Math.abs(digits - Math.rint(digits)) < 0.15
                        ? Math.pow(10, Math.rint(digits))
                        : Math.rint(factor / unit) * unit);
    }

    /** A month without rain is usual, so zeros must have been rare before. */
    private static Optional<Finding> zeros(Profile file, List<Profile> peers, Column column) {
        if (file.of(column).filled() < MIN_MISSING
                || peers.stream()
                        .map(peer -> peer.of(column))
                        .anyMatch(other -> other.nonZero() * 4 < other.filled() * 3)) {
            return Optional.empty();
        }
        List<Profile> known =
                peers.stream().filter(peer -> peer.of(column).filled() > 0).toList();
        return known.size() < Baseline.MIN_FILES
                ? Optional.empty()
                : Optional.of(new Finding(
                        Message.of("unusual.zeros")
                                .with("column", column.title())
                                .with("files", Comparison.among(file, known)),
                        other -> other.of(column).filled() > 0
                                && other.of(column).nonZero() == 0));
    }

    /** Which optional columns are filled is a sender's habit, so other senders prove nothing. */
    static Optional<Finding> emptiness(Profile file, List<Profile> peers, Column column) {
        double share = file.filledShare(column);
        if (share > 1 - EMPTY_LIMIT || !file.has(column)) {
            return Optional.empty();
        }
        List<Profile> known = new ArrayList<>();
        double least = 1;
        for (Profile peer : peers) {
            if (peer.has(column) && (file.sender().isEmpty() || peer.sender().equals(file.sender()))) {
                known.add(peer);
                least = Math.min(least, peer.filledShare(column));
                if (least <= share) {
                    return Optional.empty();
                }
            }
        }
        if (known.size() < (file.sender().isEmpty() ? Baseline.MIN_FILES : 1)
                || (least - share) * (double) file.figures().sampled() < MIN_MISSING
                || least - share < EMPTY_LIMIT
                || (least < MIN_FILLED_TEXT && !column.type().isNumber())) {
            return Optional.empty();
        }
        Message reason = Message.of("unusual.empty")
                .with("column", column.title())
                .with("percent", Math.round(100 * (1 - share)))
                .with("usual", Math.round(100 * (1 - least)))
                .with("files", Comparison.among(file, known));
        return Optional.of(
                Finding.of(reason, file, other -> other.has(column) ? other.filledShare(column) : Double.NaN, least));
    }

    static Optional<Message> newValues(Profile file, List<Profile> peers, Column column) {
        Map<String, Integer> own = file.of(column).values();
        if (own.isEmpty()
                || peers.size() < Baseline.MIN_FILES
                || !column.allowed().isEmpty()) {
            return Optional.empty();
        }
        Set<String> seen = new HashSet<>();
        int listed = 0;
        for (Profile peer : peers) {
            seen.addAll(peer.of(column).values().keySet());
            listed += peer.of(column).values().size();
            if (!peer.of(column).fitsList()
                    || seen.size() > ColumnFigures.MAX_VALUES
                    || seen.containsAll(own.keySet())) {
                return Optional.empty();
            }
        }
        // A sample may have missed a rare value.
        int minCount = peers.stream()
                        .allMatch(
                                peer -> peer.figures().sampled() >= peer.rows().stored())
                ? 1
                : MIN_MISSING;
        List<String> added = own.keySet().stream()
                .filter(value -> !seen.contains(value) && own.getOrDefault(value, 0) >= minCount)
                .sorted()
                .toList();
        boolean valuesRecur = listed > 2 * seen.size();
        return added.isEmpty() || !valuesRecur
                ? Optional.empty()
                : Optional.of(Message.of("comparison.new-values")
                        .with("column", column.title())
                        .with("values", Phrases.first(added, MAX_NAMED))
                        .with("files", Comparison.among(file, peers)));
    }
}
