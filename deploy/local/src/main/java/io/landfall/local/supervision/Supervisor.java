package io.landfall.local.supervision;

import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.mount.CloudMount;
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
import java.util.Map;

/**
 * Keeps every process running that the process table expects. All its state is in that table, so that commands work beside it, and a
 * new supervisor takes over the processes of one that was killed. On SIGTERM it stops the job with a savepoint and ends them all.
 */
public final class Supervisor {
    private final SavedSettings saved;
    private final LandfallSystem system;
    private final Terminal terminal;
    private final Changes changes = new Changes();
    private final Duties duties;

    public Supervisor(SavedSettings saved, Terminal terminal) throws IOException {
        this.saved = saved;
        this.system = saved.system();
        this.terminal = terminal;
        this.duties = new Duties(terminal);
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
        Alarms alarms = new Alarms(AlarmFiles.of(system.settings()), duties::log);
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
                        duties::log);
                duties.repeat(name, Duration.ZERO, keep::step);
            }
        }
        duties.repeat("alarms", Duration.ZERO, () -> alarms.publishNext(this::publish));
        duties.repeat("logs", Duties.INTERVAL, this::rotateLogs);
        duties.repeat("rest", RestAndWake.INTERVAL, () -> RestAndWake.check(saved.system(), duties::log));
        ShrinkHeaps heaps = new ShrinkHeaps();
        duties.repeat("heaps", ShrinkHeaps.INTERVAL, () -> heaps.check(saved.system()));
        watchCloud(alarms);
        DailyBackup backup = new DailyBackup(alarms, duties::log);
        duties.repeat(
                "backup",
                Duration.ofMinutes(1),
                () -> backup.writeIfDue(saved.system(), ZonedDateTime.now(ZoneId.systemDefault())));
        ArchiveWhenQuiet archives = new ArchiveWhenQuiet(
                system.settings().home().classArchives(system.settings().var()), duties::log);
        if (!Boolean.getBoolean("landfall.archives.skip")) {
            duties.repeat("archives", ArchiveWhenQuiet.INTERVAL, archives::check);
        }
        duties.log("watching the processes in " + system.settings().var());
    }

    private void watchCloud(Alarms alarms) {
        CloudMount cloud = system.settings().cloud();
        UploadWatch uploads = new UploadWatch(cloud.uploads(), alarms);
        duties.repeat("uploads", Duties.INTERVAL, () -> uploads.check(Instant.now()));
        GuardUploads guard = new GuardUploads(
                system.table(),
                () -> saved.system().settings().cloud().guard(saved.system().process(LandfallSystem.MOUNT)),
                duties::log);
        duties.repeat("guard", Duration.ZERO, guard::step);
        KeptCopiesWatch kept = new KeptCopiesWatch(
                cloud.kept(), KeptCopiesWatch.SERVICE, cloud.kept().folder().toString(), alarms);
        duties.repeat("kept", Duties.INTERVAL, kept::check);
    }

    /** Waits until every process that should run is ready. Returns false if the supervisor stops before. */
    public boolean awaitReady() throws IOException, InterruptedException {
        ProcessTable table = system.table();
        for (ProcessSpec spec : system.processes()) {
            while (!changes.await(Duties.INTERVAL, () -> table.isReady(spec.name()) || table.rests(spec.name()))) {
                if (duties.isStopping()) {
                    return false;
                }
            }
        }
        return true;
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

    private void publish(StageEvent event) throws IOException, InterruptedException {
        if (!system.table().isReady("kafka")) {
            throw new IOException("Kafka does not run");
        }
        Alarms.send(system.settings().bootstrapServers(), event);
    }

    private void stop() {
        duties.stop();
        int exitCode = 0;
        try {
            new Shutdown(system, terminal).downAsSupervisor();
        } catch (IOException | InterruptedException e) {
            exitCode = terminal.report(e);
        }
        Runtime.getRuntime().halt(exitCode); // otherwise 143, as if it had failed
    }
}
