package io.landfall.rows.stored;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.TreeSet;

/** Takes from rows what {@code landfall.delivery} identifies a file by. Histories keep the hash, so it must not change. */
public final class DeliveryColumns {
    private final RowShape shape;
    private final Optional<String> time;
    private final List<String> others;

    public DeliveryColumns(RowShape shape) {
        DatasetContract contract = shape.rules().contract();
        this.shape = shape;
        this.time = contract.columns().stream()
                .map(Column::name)
                .filter(name -> contract.fileRules().delivery().contains(name)
                        && shape.type(name).hasDate())
                .findFirst();
        this.others = new ArrayList<>(contract.fileRules().delivery());
        time.ifPresent(others::remove);
    }

    RowSummary.Delivery of(Block block) {
        TreeSet<Long> smallest = new TreeSet<>();
        long[] hashes = shape.hashes(block, others).high;
        for (int row = 0; row < hashes.length; row++) {
            if ((row == 0 || hashes[row] != hashes[row - 1])
                    && smallest.add(hashes[row])
                    && smallest.size() > RowSummary.MANY) {
                smallest.pollLast();
            }
        }
        LongSummaryStatistics times = Arrays.stream(shape.times(block, time.orElse("")))
                .filter(micros -> micros != Micros.NONE)
                .summaryStatistics();
        return new RowSummary.Delivery(List.copyOf(smallest), new Bounds(times.getMin(), times.getMax()));
    }

    /** Files in which these columns are empty must not all become one delivery. */
    public Optional<Version.DeliveryValues> values(RowSummary.Delivery found) {
        Optional<Span> period = found.times().span();
        if (time.isPresent() != period.isPresent()
                || (!others.isEmpty() && found.hashes().stream().allMatch(hash -> hash == 0))) {
            return Optional.empty();
        }
        return Optional.of(new Version.DeliveryValues(
                found.hashes().stream().mapToLong(RowHashes::mix).sum(),
                found.hashes().size() >= RowSummary.MANY,
                period));
    }
}
