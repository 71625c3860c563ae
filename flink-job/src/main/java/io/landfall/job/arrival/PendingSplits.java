package io.landfall.job.arrival;

import io.landfall.job.blocking.Turns;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.flink.api.connector.source.SourceSplit;
import org.apache.flink.api.connector.source.SplitEnumeratorContext;

/**
 * Queues splits and idle readers, and assigns one to the other. Datasets take turns, and so do the files with many
 * splits, so that neither a backlog nor a zip with thousands of files blocks later ones. Used only by the coordinator thread.
 */
public final class PendingSplits<S extends SourceSplit> {
    /** Splits of files with few splits. */
    private static final int FEW = 16;

    /** Marks a dataset's second queue, which has its files with many splits. */
    private static final String MANY = "*";

    private final SplitEnumeratorContext<S> context;
    private final ToIntFunction<S> weigh;
    private final Function<S, String> file;
    private final Function<S, String> dataset;
    private final Turns<S> splits = new Turns<>();
    private final Set<Integer> waitingReaders = new LinkedHashSet<>();
    private final int most;

    /** Number of unfinished splits of each reader. */
    private final Map<Integer, Integer> given = new HashMap<>();

    private int weight;

    /**
     * Creates an empty queue.
     *
     * @param dataset returns the dataset that a split belongs to
     * @param file returns the file that a split belongs to
     * @param most maximum number of splits that a reader has at once, so that it can continue without asking
     */
    public PendingSplits(
            SplitEnumeratorContext<S> context, Function<S, String> dataset, Function<S, String> file, int most) {
        this(context, dataset, file, split -> 1, most);
    }

    /**
     * Creates an empty queue for splits with a weight, which keep their order.
     *
     * @param weigh weight of a split in {@link #weight}
     */
    PendingSplits(SplitEnumeratorContext<S> context, ToIntFunction<S> weigh) {
        this(context, split -> "", SourceSplit::splitId, weigh, 1);
    }

    private PendingSplits(
            SplitEnumeratorContext<S> context,
            Function<S, String> dataset,
            Function<S, String> file,
            ToIntFunction<S> weigh,
            int most) {
        this.context = context;
        this.dataset = dataset;
        this.file = file;
        this.weigh = weigh;
        this.most = most;
    }

    /** Adds splits at the end and assigns splits to idle readers. */
    public void add(Collection<S> added) {
        keep(added);
        assign();
    }

    /** Adds splits at the end without assigning any, because a snapshot is being taken. */
    public void keep(Collection<S> added) {
        Map<String, Integer> splitsOfFile = new HashMap<>();
        added.forEach(split -> splitsOfFile.merge(file.apply(split), 1, Integer::sum));
        for (S split : added) {
            boolean isOfMany = splitsOfFile.getOrDefault(file.apply(split), 1) > FEW;
            splits.add(dataset.apply(split) + (isOfMany ? MANY : ""), split);
            weight += weigh.applyAsInt(split);
        }
    }

    public int size() {
        return splits.size();
    }

    int weight() {
        return weight;
    }

    /** Returns splits of a failed reader to the front. */
    public void addBack(List<S> returned, int subtask) {
        begin(subtask);
        for (int i = returned.size() - 1; i >= 0; i--) {
            splits.addFirst(dataset.apply(returned.get(i)), returned.get(i));
            weight += weigh.applyAsInt(returned.get(i));
        }
        assign();
    }

    /** Registers a new reader, which has no splits. */
    public void begin(int subtask) {
        given.remove(subtask);
    }

    /** Records that a reader has finished a split or is idle. */
    public void request(int subtask) {
        int left = given.getOrDefault(subtask, 0) - 1;
        if (left > 0) {
            given.put(subtask, left);
        } else {
            given.remove(subtask);
            waitingReaders.add(subtask);
        }
        assign();
    }

    public List<S> snapshot() {
        return splits.toList();
    }

    private void assign() {
        waitingReaders.removeIf(reader -> !context.registeredReaders().containsKey(reader));
        while (size() > 0 && !waitingReaders.isEmpty()) {
            int reader = waitingReaders.iterator().next();
            waitingReaders.remove(reader);
            assign(reader);
        }
        // the last splits go to the readers that finish first
        for (int reader : List.copyOf(given.keySet())) {
            boolean mayHaveMore = context.registeredReaders().containsKey(reader);
            while (mayHaveMore && size() > given.size() && given.getOrDefault(reader, 0) < most) {
                assign(reader);
            }
        }
    }

    private void assign(int reader) {
        S next = splits.next();
        weight -= weigh.applyAsInt(next);
        given.merge(reader, 1, Integer::sum);
        context.assignSplit(next, reader);
    }
}
