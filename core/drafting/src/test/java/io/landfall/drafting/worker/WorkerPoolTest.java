package io.landfall.drafting.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.message.Message;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.process.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class WorkerPoolTest {
    private static final Duration LONG = Duration.ofHours(1);

    @TempDir
    private Path folder;

    /** What a child does. */
    public record Act(String what, Duration timeLimit) implements WorkerRequest<String> {
        @Override
        public String carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
            return switch (what) {
                case "pid" -> String.valueOf(ProcessHandle.current().pid());
                case "variables" -> String.join(" ", System.getenv().keySet());
                case "refuse" -> throw new NoAnswerException(Message.of("command.not-sealed"));
                case "fail" -> throw new IOException("no DataNode");
                case "spin" -> String.valueOf(new Random(1).longs().sum());
                case "grow" -> "x".repeat(500 << 20);
                case "flood" -> "x".repeat(17 << 20);
                default -> {
                    hdfs.write("hangs", System.getProperty("java.io.tmpdir").getBytes(StandardCharsets.UTF_8));
                    await(() -> false);
                    yield "";
                }
            };
        }
    }

    /** Stands for the bot. */
    public static final class Parent {
        private Parent() {}

        public static void main(String[] arguments) throws Exception {
            new WorkerPool(System.getProperty("root")).ask(new Act("hang", LONG));
        }
    }

    private WorkerPool pool(int processes, Duration idle) {
        return new WorkerPool(Hdfs.scratchRoot(folder), new WorkerPool.Limits(processes, 128, Duration.ZERO, idle));
    }

    private static String ask(Worker worker, String what) throws Exception {
        return worker.ask(new Act(what, LONG));
    }

    private static ProcessHandle process(Worker worker) throws Exception {
        return ProcessHandle.of(Long.parseLong(ask(worker, "pid"))).orElseThrow();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new AssertionError("waited in vain");
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    private Future<String> hang(Worker worker) throws IOException {
        FutureTask<String> call = new FutureTask<>(() -> ask(worker, "hang"));
        new Thread(call).start();
        await(() -> Files.exists(folder.resolve("hangs")));
        Files.delete(folder.resolve("hangs"));
        return call;
    }

    @Test
    @Tag("heavy")
    void namesEachLimitAndThenAnswersTheNextRequest() throws Exception {
        try (WorkerPool pool = pool(1, LONG)) {
            ProcessHandle first = process(pool);
            assertThatThrownBy(() -> ask(pool, "refuse")).hasMessage("no generation of this file is sealed");
            assertThatThrownBy(() -> ask(pool, "fail")).hasMessageContaining("can't be read now (no DataNode)");
            assertThat(process(pool)).isEqualTo(first);

            assertThatThrownBy(() -> pool.ask(new Act("spin", Duration.ofSeconds(1))))
                    .hasMessageContaining("stopped after 1 s");
            assertThat(first.isAlive()).isFalse();
            assertThatThrownBy(() -> ask(pool, "grow")).hasMessageContaining("more than 128 MB of memory");
            assertThatThrownBy(() -> ask(pool, "flood")).hasMessageContaining("more than 16 MB");
            assertThat(process(pool)).isNotEqualTo(first);
        }
    }

    @Test
    @Tag("heavy")
    void answersBesideASlowRequestAndKillsOnlyItsProcess() throws Exception {
        ProcessHandle second;
        try (WorkerPool pool = pool(2, LONG)) {
            ProcessHandle first = process(pool);
            Future<String> slow = hang(pool);
            second = process(pool);
            Future<String> other = hang(pool);
            assertThatThrownBy(() -> process(pool)).hasMessageContaining("reading other large files");

            first.destroyForcibly();
            assertThatThrownBy(slow::get).hasMessageContaining("ended with the code 137");
            assertThat(other).isNotDone();
        }
        assertThat(second.isAlive()).isFalse();
    }

    @Test
    void passesNoVariableOn() throws Exception {
        assertThat(System.getenv()).containsKey("PATH");
        try (WorkerPool pool = pool(1, LONG)) {
            assertThat(ask(pool, "variables").split(" ", -1))
                    .isSubsetOf("LC_ALL", "MALLOC_ARENA_MAX", "TEMP", "PWD", "SHLVL", "_", "LD_LIBRARY_PATH");
        }
    }

    @Test
    void endsAnIdleProcess() throws Exception {
        try (WorkerPool pool = pool(1, Duration.ofMillis(1))) {
            long pid = Long.parseLong(ask(pool, "pid"));
            await(() -> ProcessHandle.of(pid).isEmpty());
        }
    }

    @Test
    @Tag("heavy")
    void leavesNothingBehindWhenItsParentIsKilled() throws Exception {
        try (ChildJvm parent = ChildJvm.start(
                "test",
                Parent.class,
                List.of(),
                List.of("-XX:TieredStopAtLevel=1", "-Droot=" + Hdfs.scratchRoot(folder)))) {
            await(() -> Files.exists(folder.resolve("hangs")));
            ProcessHandle child = parent.process().children().findAny().orElseThrow();

            parent.process().destroyForcibly();

            // In a container without an init process, an ended orphan stays in the list, but without its command.
            await(() -> child.info().command().isEmpty());
            assertThat(Path.of(Files.readString(folder.resolve("hangs")))).doesNotExist();
        }
    }
}
