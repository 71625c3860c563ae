package io.landfall.contract.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HeartbeatTest {
    private static final FileTime OLD = FileTime.fromMillis(0);

    @TempDir
    private Path folder;

    private final List<Thread> loops = new ArrayList<>();

    @AfterEach
    void end() throws InterruptedException {
        for (Thread loop : loops) {
            loop.interrupt();
            loop.join();
        }
    }

    @Test
    void goesOnWhileLoopsPauseOrWaitForInput() throws IOException {
        Pipe pipe = Pipe.open();
        start(() -> pipe.source().read(ByteBuffer.allocate(1)));
        start(() -> new CountDownLatch(1).await(1, TimeUnit.HOURS));
        Heartbeat heartbeat = new Heartbeat(loops);

        for (int beat = 0; beat < 40; beat++) {
            assertThat(beat(heartbeat)).isEmpty();
        }
        pipe.sink().close();
    }

    @Test
    void stopsWhenALoopHasEnded() throws Exception {
        start(() -> "done").join();

        assertThat(beat(new Heartbeat(loops))).isEqualTo("the thread loop-0 has ended");
    }

    @Test
    void stopsOnlyAfterALoopWasNotWokenForFiveMinutes() throws Exception {
        CyclicBarrier answer = new CyclicBarrier(2);
        start(() -> {
            while (true) {
                answer.await();
            }
        });
        Heartbeat heartbeat = new Heartbeat(loops);
        for (int beat = 0; beat < 60; beat++) {
            if (beat % 20 == 0) {
                answer.await();
                answer.await();
            }
            assertThat(beat(heartbeat)).isEmpty();
        }

        assertThat(awaitProblem(heartbeat)).contains("loop-0 has stalled", "CyclicBarrier.await");
    }

    @Test
    void stopsAtADeadlockOfAnyThreads() throws Exception {
        Lock one = new ReentrantLock();
        Lock other = new ReentrantLock();
        CyclicBarrier both = new CyclicBarrier(2);
        start(() -> holding(one, () -> both.await() + holding(other, () -> 0)));
        start(() -> holding(other, () -> both.await() + holding(one, () -> 0)));

        assertThat(awaitProblem(new Heartbeat(List.of()))).contains("deadlock", "loop-0", "loop-1");
    }

    private static int holding(Lock lock, Callable<Integer> work) throws Exception {
        lock.lockInterruptibly();
        try {
            return work.call();
        } finally {
            lock.unlock();
        }
    }

    private Thread start(Callable<?> work) {
        Thread loop = new Thread(new FutureTask<>(work), "loop-" + loops.size());
        loops.add(loop);
        loop.start();
        return loop;
    }

    private String awaitProblem(Heartbeat heartbeat) throws IOException {
        String problem = "";
        while (problem.isEmpty() && !Thread.currentThread().isInterrupted()) {
            problem = beat(heartbeat);
        }
        return problem;
    }

    private String beat(Heartbeat heartbeat) throws IOException {
        Path file = Files.setLastModifiedTime(Files.writeString(folder.resolve("heartbeat"), ""), OLD);
        Optional<String> problem = heartbeat.beat(file);
        assertThat(Files.getLastModifiedTime(file).equals(OLD)).isEqualTo(problem.isPresent());
        return problem.orElse("");
    }
}
