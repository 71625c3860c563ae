package io.landfall.local.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.deployer.flink.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ProcessTableTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Path TEST_CLASSES = Path.of("target/test-classes").toAbsolutePath();

    @TempDir
    Path folder;

    private ProcessTable table;

    @BeforeEach
    void openTable() {
        table = newTable();
    }

    @AfterEach
    void endAll() throws IOException, InterruptedException {
        table.stop("sleeper", Duration.ZERO);
    }

    @Test
    void findsAProcessAgainFromAnotherCommand() throws Exception {
        RunningProcess started = startSleeper("hello");

        assertThat(newTable().find("sleeper")).contains(started);
        assertThat(started.residentBytes().orElse(1)).isPositive();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void lowersThePriorityOfTheProcessThatItRemembers() throws Exception {
        ProcessSpec spec = declaration("hello").priority(Priority.LOW).build();

        RunningProcess started = table.start(spec);
        table.awaitReady(spec, started);

        assertThat(niceness(started.pid()))
                .isEqualTo(Math.min(19, niceness(ProcessHandle.current().pid()) + 5));
    }

    /** Field 19 of proc_pid_stat(5). */
    private static int niceness(long pid) throws IOException {
        return Integer.parseInt(
                Files.readString(Path.of("/proc/" + pid + "/stat")).split(" ", -1)[18]);
    }

    @Test
    void removesTheTemporaryFilesOfAnEarlierProcess() throws Exception {
        ProcessSpec spec = declaration("hello").build();
        Files.writeString(Files.createDirectories(spec.temporary()).resolve("library.so"), "left by a kill");

        table.start(spec);

        assertThat(spec.temporary()).isEmptyDirectory();
    }

    @Test
    void givesAProcessOnlyTheEnvironmentThatIsDeclared() throws Exception {
        RunningProcess started = startSleeper("hello");

        assertThat(started.output()).contains("said hello this null");
    }

    @Test
    void neverTakesAnotherProcessWithTheSameIdForTheOneThatItStarted() throws Exception {
        RunningProcess started = startSleeper("hello");
        Files.writeString(folder.resolve("run/sleeper.pid"), started.pid() + " " + (started.startMark() + 1) + " 0\n");

        assertThat(table.find("sleeper")).isEmpty();
        table.stop("sleeper", PATIENCE);
        assertThat(started.isAlive()).isTrue();

        started.end(true, PATIENCE);
    }

    @Test
    void endsAProcessPolitely() throws Exception {
        RunningProcess started = startSleeper("hello");

        assertThat(table.stop("sleeper", PATIENCE)).isTrue();
        assertThat(started.isAlive()).isFalse();
        assertThat(table.died("sleeper")).isFalse();
    }

    @Test
    void endsAProcessByForceThatDoesNotListen() throws Exception {
        RunningProcess started = startSleeper("stubborn");

        assertThat(table.stop("sleeper", Duration.ofMillis(300))).isFalse();
        assertThat(started.isAlive()).isFalse();
    }

    @Test
    void waitsForAChildThatStillWritesWhenItsParentIsGone() throws Exception {
        Path last = folder.resolve("last-words");
        startSleeper("parent", "read nothing; sleep 0.5; touch '" + last + "'");

        assertThat(table.discard("sleeper")).isTrue();

        assertThat(last).exists();
        assertThat(table.discard("sleeper")).isFalse();
    }

    @Test
    @Tag("heavy")
    void waitsForTheLastThreadOfAProcess() throws Exception {
        Path last = folder.resolve("last-thread");
        String script = """
                import ctypes, os, signal, sys, threading
                signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
                print("said hello", flush=True)
                signal.sigwait([signal.SIGTERM])
                threading.Timer(0.5, os.mkdir, sys.argv[1:]).start()
                ctypes.CDLL(None).pthread_exit(0)
                """;
        ProcessSpec spec = declaration()
                .environment(System.getenv())
                .program(List.of("python3", "-c", script, last.toString()))
                .build();
        table.awaitReady(spec, table.start(spec));

        table.stop("sleeper", PATIENCE);

        assertThat(last).exists();
    }

    @Test
    @Tag("long")
    void killsAChildThatDoesNotEndWithItsParent() throws Exception {
        List<RunningProcess> children = startSleeper("parent", "exec sleep 600").descendants();

        table.stop("sleeper", PATIENCE);

        assertThat(children).singleElement().matches(child -> !child.isAlive());
    }

    @Test
    void reportsThatAProcessDiedOnItsOwn() throws Exception {
        RunningProcess started = startSleeper("hello");
        started.end(true, PATIENCE);

        assertThat(table.find("sleeper")).isEmpty();
        assertThat(table.died("sleeper")).isTrue();
    }

    @Test
    void reportsTheLastLineOfAProcessThatEndsWhileItStarts() throws Exception {
        ProcessSpec spec = declaration("fail")
                .readyWhen(
                        process -> {
                            throw new IOException("it never is");
                        },
                        PATIENCE)
                .build();
        RunningProcess started = table.start(spec);

        assertThatThrownBy(() -> table.awaitReady(spec, started))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("sleeper ended by itself: it can't work like this")
                .hasMessageContaining("sleeper.log");
    }

    @Test
    void reportsWhatIsMissingWhenAProcessIsNotReadyInTime() throws Exception {
        ProcessSpec spec = declaration("hello")
                .readyWhen(
                        process -> {
                            throw new IOException("no one answers");
                        },
                        Duration.ofMillis(10))
                .build();
        RunningProcess started = table.start(spec);

        assertThatThrownBy(() -> table.awaitReady(spec, started))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("sleeper is not ready after 0 s: no one answers");
    }

    private RunningProcess startSleeper(String... words) throws Exception {
        ProcessSpec spec = declaration(words).build();
        RunningProcess started = table.start(spec);
        table.awaitReady(spec, started);
        return started;
    }

    private static ProcessSpec.Declaration declaration(String... words) {
        return ProcessSpec.named("sleeper", "A sleeper")
                .folder(TEST_CLASSES)
                .main(SleepingProcess.class.getName(), words)
                .environment(Map.of("GIVEN", "this"))
                .readyWhen(ProcessTableTest::checkSpoke, PATIENCE);
    }

    private static void checkSpoke(RunningProcess process) throws IOException {
        if (process.output().isEmpty()) {
            throw new IOException("it has said nothing");
        }
    }

    private ProcessTable newTable() {
        return new ProcessTable(
                folder.resolve("run"),
                folder.resolve("logs"),
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                new ClassArchives(folder.resolve("archives")));
    }
}
