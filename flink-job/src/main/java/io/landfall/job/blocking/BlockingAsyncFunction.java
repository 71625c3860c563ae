package io.landfall.job.blocking;

import io.landfall.job.config.JobSettings;
import io.landfall.rows.hdfs.Hdfs;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.java.functions.KeySelector;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.async.RichAsyncFunction;
import org.jspecify.annotations.Nullable;

/** A stage whose work blocks on HDFS and the mount. */
public final class BlockingAsyncFunction<I, O> extends RichAsyncFunction<I, O> {
    private static final long serialVersionUID = 1L;

    private final JobSettings settings;
    private final int threads;
    private final KeySelector<I, String> queue;
    private final Opener<I, O> opener;
    private transient @Nullable BlockingWork blocking;
    private transient @Nullable ExecutorService executor;
    private transient @Nullable Turns<Runnable> waiting;
    private transient @Nullable Work<I, O> work;

    public BlockingAsyncFunction(JobSettings settings, int threads, Opener<I, O> opener) {
        this(settings, threads, element -> "", opener);
    }

    /** The same, with a queue for each key; the queues take turns. */
    public BlockingAsyncFunction(JobSettings settings, int threads, KeySelector<I, String> queue, Opener<I, O> opener) {
        this.queue = queue;
        this.settings = settings;
        this.threads = threads;
        this.opener = opener;
    }

    /** Makes the work, with its connection to HDFS, where it will run. */
    @FunctionalInterface
    public interface Opener<I, O> extends java.io.Serializable {
        Work<I, O> open(Hdfs hdfs) throws Exception;
    }

    /** The work on one element; gives what comes of it. */
    @FunctionalInterface
    public interface Work<I, O> {
        Collection<O> apply(I element) throws Exception;
    }

    @Override
    public void open(OpenContext context) throws Exception {
        work = opener.open(Hdfs.connect(settings.hdfs()));
        waiting = new Turns<>();
        blocking = new BlockingWork();
        executor = blocking.threads(threads);
    }

    @Override
    @SuppressWarnings("NullAway") // open() comes first
    public void asyncInvoke(I element, ResultFuture<O> result) throws Exception {
        String key = queue.getKey(element);
        Executor inTurn = task -> {
            waiting.add(key, task);
            executor.execute(() -> waiting.next().run());
        };
        blocking.run(inTurn, () -> work.apply(element), result);
    }

    @Override
    public void close() throws InterruptedException {
        if (blocking != null) {
            blocking.close();
        }
    }
}
