package io.landfall.job.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.flink.streaming.api.functions.async.CollectionSupplier;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.junit.jupiter.api.Test;

class BlockingWorkTest {
    private static final long DEADLINE_SECONDS = 60;

    private final BlockingQueue<Object> results = new LinkedBlockingQueue<>();

    @Test
    void failsTheTaskWhenWorkFails() throws Exception {
        BlockingWork work = new BlockingWork();
        work.run(
                work.threads(1),
                () -> {
                    throw new IOException("HDFS is away");
                },
                new Results());

        assertThat(results.poll(DEADLINE_SECONDS, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(IOException.class, e -> assertThat(e).hasMessage("HDFS is away"));
        work.close();
    }

    /** A job that is stopped with a savepoint would end as failed otherwise, and without its savepoint. */
    @Test
    void doesNotFailATaskThatEndsWhileItWorks() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        BlockingWork work = new BlockingWork();
        work.run(
                work.threads(1),
                () -> {
                    begun.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        throw new InterruptedIOException("interrupted while waiting for HDFS");
                    }
                    return List.of();
                },
                new Results());
        assertThat(begun.await(DEADLINE_SECONDS, TimeUnit.SECONDS)).isTrue();

        work.close(); // waits until the work has ended

        assertThat(results).isEmpty();
    }

    private final class Results implements ResultFuture<Object> {
        @Override
        public void complete(Collection<Object> result) {
            results.addAll(result);
        }

        @Override
        public void completeExceptionally(Throwable error) {
            results.add(error);
        }

        @Override
        public void complete(CollectionSupplier<Object> supplier) {
            throw new UnsupportedOperationException("not used");
        }
    }
}
