package io.landfall.rows.stored;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the {@link RowSummary} of a file, while its rows are stored or from its parts. */
public final class SummariseRows {
    /** A summary is a part of the job's state. */
    private static final int MAX_PASSED_SUMS = 5_000;

    private final RowShape shape;
    private final DatasetContract contract;
    private final MonthSums months;
    private final boolean hasEdges;
    private Optional<Edges> edges = Optional.empty();
    private Bounds keys = Bounds.NONE;
    private boolean keysAscend = true;
    private RowSummary.Delivery delivery = new RowSummary.Delivery(List.of(), Bounds.NONE);

    public SummariseRows(RowShape shape) {
        this.shape = shape;
        this.hasEdges = shape.pairsShareTime(By.VALUES);
        this.contract = shape.rules().contract();
        this.months = new MonthSums(shape, shape.sums());
    }

    public void add(TypedBatch batch) {
        if (batch.selected() > 0) {
            Block block = shape.block(batch);
            add(block);
            if (hasEdges) {
                addEdges(batch, shape.times(block));
            }
        }
    }

    private void addEdges(TypedBatch batch, long[] times) {
        long first = times[0];
        long last = first;
        for (long time : times) {
            first = Math.min(first, time);
            last = Math.max(last, time);
        }
        Edges own = new Edges(edge(batch, times, first), edge(batch, times, last));
        edges = Optional.of(edges.map(earlier -> earlier.plus(own)).orElse(own));
    }

    private Edges.Edge edge(TypedBatch batch, long[] times, long time) {
        if (edges.filter(known ->
                        known.first().time() < time && time < known.last().time())
                .isPresent()) {
            return new Edges.Edge(time, List.of());
        }
        int[] rows = new int[Edges.MAX_ROWS + 1];
        int count = 0;
        for (int n = 0; n < times.length && count < rows.length; n++) {
            if (times[n] == time) {
                rows[count++] = batch.selectedRow(n);
            }
        }
        List<Integer> hashes = new ArrayList<>(count);
        for (long hash : shape.hashes(shape.block(batch, rows, count), shape.probed()).high) {
            hashes.add((int) hash);
        }
        return new Edges.Edge(time, hashes);
    }

    public void add(Block block) {
        months.add(block);
        if (!shape.rules().key().isEmpty()) {
            addKeys(block);
        }
        if (!contract.fileRules().delivery().isEmpty()) {
            delivery = delivery.plus(new DeliveryColumns(shape).of(block));
        }
    }

    private void addKeys(Block block) {
        long first = keys.first();
        long last = keys.last();
        for (long number : shape.keyNumbers(block)) {
            keysAscend &= number > last;
            first = Math.min(first, number);
            last = Math.max(last, number);
        }
        keys = new Bounds(first, last);
    }

    /** Of the batches. Empty if it is large. */
    public Optional<RowSummary> result() {
        RowSummary summary = summary(isKeyValidated(shape.rules()));
        int sums = 0;
        for (RowSummary.Month month : summary.months()) {
            sums += 1 + month.sums().size();
        }
        return sums <= MAX_PASSED_SUMS ? Optional.of(summary) : Optional.empty();
    }

    /** Whether validation rejects the rows that repeat the key of these rules. */
    static boolean isKeyValidated(RelationRules rules) {
        return rules.contract().preprocess().isEmpty()
                && rules.key().stream().noneMatch(rules.contract().get(ContractKeys.SIGN)::containsKey)
                && rules.contract().fileRules().keys().contains(rules.key());
    }

    public RowSummary summary() {
        return summary(false);
    }

    private RowSummary summary(boolean keysAreChecked) {
        return new RowSummary(
                contract.sha256(),
                months.result(),
                shape.rules().key().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RowSummary.Keys(keys, keysAscend || keysAreChecked)),
                contract.fileRules().delivery().isEmpty() ? Optional.empty() : Optional.of(delivery),
                edges);
    }
}
