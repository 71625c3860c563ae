package io.landfall.local.system;

import io.landfall.contract.event.EventData.ServiceState;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.Connections;
import io.landfall.deployer.health.DiskSpace;
import io.landfall.deployer.health.ServiceStates.KnownState;
import io.landfall.deployer.status.Installation;
import io.landfall.deployer.status.ProcessStatus;
import io.landfall.deployer.status.ReportFile;
import io.landfall.local.process.ListenPort;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The local run, for the commands. */
public record LocalInstallation(LandfallSystem system) implements Installation {
    /** Their problems are those of targets and APIs, which a restart does not end. */
    private static final Set<String> KEEP_THEIR_PROBLEMS = Set.of("publish", "collect");

    private static final Map<String, String> WHY_RESTING = Map.of(
            "report", "Spark rests until a file arrives or a report is asked for",
            "collect", "no contract names an API or a topic; it starts when one does");

    @Override
    public Connections connections() {
        return system.connections();
    }

    @Override
    public Path datasets() {
        return system.settings().path(Setting.DATASETS);
    }

    @Override
    public Path releases() {
        return system.settings().var("releases");
    }

    @Override
    public Optional<Path> builtJob() throws IOException {
        return Optional.of(system.settings().home().jobJar());
    }

    @Override
    public boolean isRunning(String process) throws IOException {
        return system.table().find(process).isPresent();
    }

    @Override
    public boolean rests(String process) throws IOException {
        return system.table().rests(process) && (isRunning(process) || isRunning(LandfallSystem.SUPERVISOR));
    }

    @Override
    public List<ProcessStatus> processes(Map<String, KnownState> services) throws IOException {
        Set<String> wanted = system.processes().stream().map(ProcessSpec::name).collect(Collectors.toSet());
        boolean anyRuns = false;
        for (String name : wanted) {
            anyRuns = anyRuns || isRunning(name);
        }
        List<ProcessStatus> processes = new ArrayList<>();
        for (ProcessSpec spec : system.everyProcess()) {
            if (wanted.contains(spec.name())
                    || isRunning(spec.name())
                    || (anyRuns && system.table().died(spec.name()))) {
                processes.add(process(spec, anyRuns, Optional.ofNullable(services.get(spec.name()))));
            }
        }
        return processes;
    }

    private ProcessStatus process(ProcessSpec spec, boolean anyRuns, Optional<KnownState> known) throws IOException {
        ProcessTable table = system.table();
        boolean rests = rests(spec.name());
        Optional<RunningProcess> running = table.find(spec.name());
        ProcessStatus.State state = running.isPresent() || rests
                ? ProcessStatus.State.RUNNING
                : table.died(spec.name()) ? ProcessStatus.State.DIED : ProcessStatus.State.STOPPED;
        OptionalLong memory = running.map(RunningProcess::residentBytes).orElse(OptionalLong.empty());
        Optional<Instant> since = running.flatMap(RunningProcess::started);
        String log = logCommand(spec.name());
        boolean comesBack = table.isExpected(spec.name()) && isRunning(LandfallSystem.SUPERVISOR);
        String starter = comesBack ? "the supervisor" : "./landfall up";
        Optional<String> problem = switch (state) {
            case RUNNING ->
                known.filter(one -> one.state() != ServiceState.RUNNING)
                        .filter(one -> KEEP_THEIR_PROBLEMS.contains(spec.name())
                                || since.map(one.since()::isAfter).orElse(true))
                        .map(one -> one.problem(log));
            case DIED -> Optional.of("it ended by itself: " + log + " says why, " + starter + " starts it again");
            case STOPPED -> anyRuns ? Optional.of(starter + " starts it") : Optional.empty();
        };
        return new ProcessStatus(
                spec.name(),
                spec.title(),
                state,
                running.map(RunningProcess::pid),
                spec.ports().stream().map(ListenPort::port).toList(),
                memory.isPresent() ? Optional.of(memory.getAsLong()) : Optional.empty(),
                since,
                table.log(spec.name()).toString(),
                problem,
                Optional.ofNullable(WHY_RESTING.get(spec.name())).filter(why -> rests));
    }

    @Override
    public Optional<Path> inbox() {
        return Optional.of(system.settings().path(Setting.INBOX)).filter(inbox -> isUsable(Setting.INBOX));
    }

    @Override
    public Optional<Path> outbox() {
        return Optional.of(system.settings().path(Setting.OUTBOX)).filter(outbox -> isUsable(Setting.OUTBOX));
    }

    private boolean isUsable(Setting folder) {
        return FolderCheck.problem(system.settings(), folder).isEmpty();
    }

    @Override
    public List<String> machineProblems() throws IOException {
        List<String> problems = new ArrayList<>(folderProblems());
        if (isRunning(LandfallSystem.SUPERVISOR)) {
            AlarmFiles.of(system.settings()).read().values().stream()
                    .filter(text -> !text.isEmpty())
                    .forEach(problems::add);
            long free = system.settings().var().toFile().getUsableSpace();
            if (free < DiskSpace.MIN_BYTES) {
                problems.add(
                        system.settings().var() + ": " + DiskSpace.full(free).english());
            }
        }
        return problems;
    }

    /** What is wrong with the folders of the settings, one line each. */
    public List<String> folderProblems() {
        boolean withCloud = system.table().isExpected(LandfallSystem.MOUNT);
        LocalSettings settings = system.settings();
        boolean beforeFirstStart = Files.notExists(settings.var("hdfs")) && !isInAFile(settings.var("hdfs"));
        return Stream.of(Setting.VAR, Setting.INBOX, Setting.OUTBOX, Setting.DATASETS, Setting.REPORTS)
                .filter(setting -> !(beforeFirstStart && settings.isOwn(settings.path(setting))))
                .filter(setting -> withCloud || !settings.cloud().contains(settings.path(setting)))
                .flatMap(setting -> FolderCheck.problem(settings, setting).stream())
                .toList();
    }

    /** Such a path is missing too, but no start can make it. */
    private static boolean isInAFile(Path path) {
        Path parent = path.getParent();
        return parent != null && (Files.isRegularFile(parent) || isInAFile(parent));
    }

    @Override
    public List<ReportFile> reports() throws IOException {
        Path outbox = system.settings().path(Setting.OUTBOX);
        return isUsable(Setting.OUTBOX) ? OutboxFiles.reports(outbox.toRealPath()) : List.of();
    }

    @Override
    public String logCommand(String process) {
        return "./landfall logs " + process;
    }
}
