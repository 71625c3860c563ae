package io.landfall.engine.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** Compares a file with earlier ones. Each check ends at the first sign that the file is usual, as nearly all are. */
public final class Comparison {
    private static final int MAX_REMARKS = 10;
    private static final List<String> OF_LENGTH = List.of("unusual.few-rows", "unusual.many-rows", "unusual.days");

    private Comparison() {}

    /**
     * The notes for a file: first the reasons why it {@linkplain io.landfall.contract.ledger.Unusual looks unusual}, then new values.
     *
     * @param peers as {@link Baseline#peersOf} gives them
     */
    public static List<Message> notes(Profile file, List<Profile> peers, DatasetContract contract) {
        if (peers.isEmpty()) {
            return List.of();
        }
        List<Message> reasons = new ArrayList<>();
        List<Message> newValues = new ArrayList<>();
        RowCountCheck.reason(file, peers, contract.columns()).ifPresent(reasons::add);
        for (Column column : contract.columns()) {
            ValueChecks.emptiness(file, peers, column).ifPresent(reasons::add);
            if (file.of(column).hasDays()) {
                PeriodCheck.reason(file, peers, column, contract.columns()).ifPresent(reasons::add);
            } else if (!ColumnSampler.isNumber(column.type())) {
                ValueChecks.newValues(file, peers, column).ifPresent(newValues::add);
            } else {
                ValueChecks.size(file, peers, column)
                        .filter(any -> !isKey(column, contract))
                        .ifPresent(reasons::add);
            }
        }
        contract.series().ifPresent(series -> {
            // Cumulative files grow, and begin anew each year.
            reasons.removeIf(reason -> series.kind() == SeriesRules.Kind.CUMULATIVE
                    && OF_LENGTH.contains(reason.code())
                    && !GrossReasons.isGross(reason));
            reasons.sort(Comparator.comparing(reason -> !GrossReasons.isGross(reason)));
        });
        List<Message> notes = new ArrayList<>(reasons.subList(0, Math.min(MAX_REMARKS, reasons.size())));
        if (reasons.size() > MAX_REMARKS) {
            notes.add(Message.of("unusual.more").with("count", reasons.size() - MAX_REMARKS));
        }
        notes.addAll(newValues.subList(0, Math.min(MAX_REMARKS, newValues.size())));
        return notes;
    }

    private static boolean isKey(Column column, DatasetContract contract) {
        return contract.fileRules().keys().stream().anyMatch(key -> key.contains(column.name()));
    }

    /** "In the last 8 files", with the sender if all are of one. */
    static Message among(List<Profile> peers) {
        Message files = peers.size() == 1
                ? Message.of("comparison.one-file")
                : Message.of("comparison.files").with("count", peers.size());
        Optional<String> sender = peers.get(0).sender();
        return sender.isPresent()
                        && peers.stream().allMatch(peer -> peer.sender().equals(sender))
                ? Message.of("comparison.of-sender").with("files", files).with("sender", sender.get())
                : files;
    }

    /** The value below which a share of the values lie; there must be one. */
    static double quantile(DoubleStream values, double share) {
        double[] sorted = values.sorted().toArray();
        double place = share * (sorted.length - 1);
        int below = (int) place;
        return sorted[below] + (place - below) * (sorted[(int) Math.ceil(place)] - sorted[below]);
    }
}
