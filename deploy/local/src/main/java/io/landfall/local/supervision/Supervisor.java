package io.landfall.local.supervision;

import io.cloudevents.CloudEvent;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.LogRotation;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.system.AlarmFiles;
import io.landfall.local.system.Home;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.SavedSettings;
import io.landfall.local.system.Shutdown;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Keeps every process running that the process table expects. All its state is in that table, so that commands work beside it, and a
 * new supervisor takes over the processes of one that was killed. On SIGTERM it stops the job with a savepoint and ends them all.
 */
public final class Supervisor {
    private static final Duration CHORE_INTERVAL = Duration.ofSeconds(10);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss ").withZone(ZoneId.systemDefault());

    private final SavedSettings saved;
    private final LandfallSystem system;
    private final Terminal terminal;
    private final Changes changes = new Changes();
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile boolean stopping;

    public Supervisor(SavedSettings saved, Terminal terminal) throws IOException {
        this.saved = saved;
        this.system = saved.system();
        this.terminal = terminal;
    }

    /** The supervisor in the background. Takes the built tree and the folder of the data. */
    public static void main(String[] arguments) throws IOException {
        new Supervisor(
                        new SavedSettings(new Home(Path.of(arguments[0])), Path.of(arguments[1])),
                        Terminal.ofThisProcess(Map.of()))
                .start();
    }

    /** Starts its threads, which run until the virtual machine is asked to end. */
    public void start() throws IOException {
        Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
        Alarms alarms = new Alarms(AlarmFiles.of(system.settings()), this::log);
        for (ProcessSpec spec : system.everyProcess()) {
            String name = spec.name();
            if (!name.equals(LandfallSystem.SUPERVISOR)) {
                KeepRunning keep = new KeepRunning(
                        name,
                        () -> saved.system().process(name),
                        system.table(),
                        RestartRules.DEFAULT,
                        changes,
                        alarms,
                        this::log);
                repeat(name, Duration.ZERO, keep::step);
            }
        }
        repeat("alarms", Duration.ZERO, () -> alarms.publishNext(this::publish));
        repeat("logs", CHORE_INTERVAL, this::rotateLogs);
        UploadWatch uploads = new UploadWatch(system.settings().cloud().uploads(), alarms);
        repeat("uploads", CHORE_INTERVAL, () -> uploads.check(Instant.now()));
        DailyBackup backup = new DailyBackup(alarms, this::log);
        repeat(
                "backup",
                Duration.ofMinutes(1),
                () -> backup.writeIfDue(saved.system(), ZonedDateTime.now(ZoneId.systemDefault())));
        ArchiveWhenQuiet archives = new ArchiveWhenQuiet(
                system.settings().home().classArchives(system.settings().var()), this::log);
        if (!Boolean.getBoolean("landfall.archives.skip")) {
            repeat("archives", ArchiveWhenQuiet.INTERVAL, archives::check);
        }
        log("watching the processes in " + system.settings().var());
    }

    /** Waits until every process that should run is ready. Returns false if the supervisor stops before. */
    public boolean awaitReady() throws IOException, InterruptedException {
        ProcessTable table = system.table();
        for (ProcessSpec spec : system.processes()) {
            while (!changes.await(CHORE_INTERVAL, () -> table.isReady(spec.name()))) {
                if (stopping) {
                    return false;
                }
            }
        }
        return true;
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    private void repeat(String name, Duration pause, Step step) {
        Thread thread = new Thread(
                () -> {
                    try {
                        loop(name, pause, step);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        threads.add(thread);
        thread.start();
    }

    /** No failure ends a duty, not even a full disk. A failure that repeats is logged once. */
    private void loop(String name, Duration pause, Step step) throws InterruptedException {
        String logged = "";
        while (!stopping) {
            try {
                step.run();
                logged = "";
                Thread.sleep(pause.toMillis());
            } catch (IOException | RuntimeException e) {
                if (!stopping && !e.toString().equals(logged)) {
                    logged = e.toString();
                    log(name + ": trying again after " + logged);
                }
                Thread.sleep(CHORE_INTERVAL.toMillis());
            }
        }
    }

    private void rotateLogs() throws IOException {
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(
                Files.createDirectories(system.settings().var("logs")), "*.log")) {
            for (Path log : logs) {
                LogRotation.rotate(log, LogRotation.MAX_BYTES);
            }
        }
        LogRotation.rotate(system.settings().var("postgres/log"), LogRotation.MAX_BYTES);
    }

    /** Alarms are rare, so no connection is kept. */
    private void publish(StageEvent event) throws IOException, InterruptedException {
        if (!system.table().isReady("kafka")) {
            throw new IOException("Kafka does not run");
        }
        try (KafkaProducer<String, CloudEvent> producer =
                KafkaClients.producer(system.settings().bootstrapServers())) {
            producer.send(new ProducerRecord<>(event.type().topic(), event.key(), CloudEventCodec.encode(event)))
                    .get();
        } catch (ExecutionException e) {
            throw new IOException("Kafka does not take the alarm", e);
        }
    }

    private void log(String line) {
        terminal.say(TIME.format(Instant.now()) + Terminal.plain(line));
    }

    private void stop() {
        stopping = true;
        threads.forEach(Thread::interrupt);
        int exitCode = 0;
        try {
            new Shutdown(system, terminal).downAsSupervisor();
        } catch (IOException | InterruptedException e) {
            exitCode = terminal.report(e);
        }
        Runtime.getRuntime().halt(exitCode); // otherwise 143, as if it had failed
    }
}
