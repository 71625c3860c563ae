package io.landfall.chaos;

import io.landfall.chaos.kill.Victims;
import io.landfall.chaos.load.ChangesLoad;
import io.landfall.chaos.load.CommandsLoad;
import io.landfall.chaos.load.Load;
import io.landfall.chaos.load.PagesLoad;
import io.landfall.chaos.load.ReportsLoad;
import io.landfall.chaos.load.StreamsLoad;
import io.landfall.chaos.run.Chaos;
import io.landfall.chaos.run.LoadRun;
import io.landfall.chaos.run.LoadRun.Kills;
import io.landfall.chaos.run.ServeRun;
import io.landfall.chaos.run.SoakRun;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall chaos}: kills processes while files land, and proves that no row is lost or stored twice. */
@Command(
        name = "./landfall chaos",
        mixinStandardHelpOptions = true,
        description = {
            "Starts a system of its own, drops files in many dialects, kills its processes (kill -9) at random moments,"
                    + " restores the job from an older savepoint, and then checks every row and every event.",
            "It touches neither the running system nor its data. Exit code 0 only if nothing is lost, doubled or left"
                    + " unsealed, and everything else is as it must be; otherwise the data are kept."
        })
public final class ChaosCommand implements Callable<Integer> {
    private final Home home;
    private final Map<String, String> environment;
    private final Terminal terminal;

    @Option(
            names = "--kills",
            paramLabel = "count",
            description = "How many kills (default: 30, with --bot 50, with --reports 20).")
    private @Nullable Integer kills;

    @Option(
            names = "--bot",
            description = "Kill the bot only, while it is given commands in a chat, and Telegram behaves badly.")
    private boolean bot;

    @Option(
            names = "--commands",
            paramLabel = "count",
            defaultValue = "1000",
            description = "With --bot: how many commands (default: ${DEFAULT-VALUE}).")
    private int commands;

    @Option(
            names = "--changes",
            description =
                    "Correct, repeat, spoil, withdraw and reprocess files, and compare PostgreSQL after each round.")
    private boolean changes;

    @Option(
            names = "--reports",
            description = "Kill the report service only, while it makes reports, and look at each document.")
    private boolean reports;

    @Option(
            names = "--streams",
            description = "Send --rows messages to topics, and fetch --answers of an API that fails now and then.")
    private boolean streams;

    @Option(
            names = "--serve",
            description =
                    "Under Landfall's supervisor, with a cloud folder: kill each process and the mount, then all at once."
                            + " Needs rclone.")
    private boolean serve;

    @Option(
            names = "--answers",
            paramLabel = "count",
            defaultValue = "2000",
            description = "With --streams: how many answers (default: ${DEFAULT-VALUE}).")
    private int answers;

    @Option(
            names = "--soak",
            paramLabel = "length",
            description =
                    "Give everything work for so long, such as 100m, with a fault every three minutes, and draw what it"
                            + " needs.")
    private @Nullable String soak;

    @Option(
            names = "--redeploy",
            description =
                    "Kill nothing but the deployer; redeploy and rescale under load instead, with good releases and"
                            + " with bad ones.")
    private boolean redeploy;

    @Option(
            names = "--redeploys",
            paramLabel = "count",
            defaultValue = "20",
            description = "With --redeploy: how many good redeploys (default: ${DEFAULT-VALUE}).")
    private int redeploys;

    @Option(
            names = "--bad",
            paramLabel = "count",
            defaultValue = "10",
            description = "With --redeploy: how many redeploys of bad releases (default: ${DEFAULT-VALUE}).")
    private int bad;

    @Option(
            names = "--files",
            paramLabel = "count",
            defaultValue = "300",
            description = "How many files (default: ${DEFAULT-VALUE}).")
    private int files;

    @Option(
            names = "--rows",
            paramLabel = "count",
            defaultValue = "1000000",
            description = "How many rows in all (default: ${DEFAULT-VALUE}).")
    private int rows;

    @Option(
            names = "--seed",
            paramLabel = "number",
            defaultValue = "1",
            description = "Decides on files, victims and moments (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--timeout",
            paramLabel = "seconds",
            defaultValue = "300",
            description = "How long the system may take to recover from a kill, and to seal every file after the last"
                    + " one (default: ${DEFAULT-VALUE}).")
    private int timeout;

    @Option(names = "--keep", description = "Keep the data even if all is well.")
    private boolean keep;

    ChaosCommand(Home home, Map<String, String> environment, Terminal terminal) {
        this.home = home;
        this.environment = environment;
        this.terminal = terminal;
    }

    /** Carries out the command and exits with its code. {@code -Dlandfall.home} names the built tree. */
    public static void main(String[] arguments) {
        Home home = new Home(Path.of(System.getProperty("landfall.home", ".")));
        System.exit(run(home, System.getenv(), Terminal.ofThisProcess(System.getenv()), arguments));
    }

    static int run(Home home, Map<String, String> environment, Terminal terminal, String... arguments) {
        return new CommandLine(new ChaosCommand(home, environment, terminal))
                .setExecutionExceptionHandler((failure, command, parsed) -> terminal.report(failure))
                .setUsageHelpAutoWidth(true)
                .execute(arguments);
    }

    @Override
    public Integer call() throws Exception {
        Path runs = LocalSettings.load(home, environment).var("chaos");
        if (bot) {
            return onLoad(
                    runs,
                    "bot",
                    List.of("kafka", "namenode", "datanode", "database", CommandsLoad.BOT),
                    system -> new CommandsLoad(system, commands, Duration.ofSeconds(timeout)),
                    new Kills(times(50), Victims.BOT, Duration.ofMillis(1_500)));
        }
        if (changes) {
            return onLoad(
                    runs,
                    "changes",
                    ChaosSystem.with("database", "publish"),
                    system -> new ChangesLoad(system, terminal, files, seed, Duration.ofSeconds(timeout)),
                    new Kills(times(30), Victims.FILES, Duration.ofSeconds(3)));
        }
        if (reports) {
            return onLoad(
                    runs,
                    "reports",
                    ChaosSystem.with(ReportsLoad.REPORT),
                    // While one report is made others wait, so that a kill always meets some work.
                    system -> new ReportsLoad(system, 2 * times(20) + 2, Duration.ofSeconds(timeout)),
                    new Kills(times(20), Victims.REPORTS, Duration.ofSeconds(6)));
        }
        if (streams) {

            return onLoad(
                    runs,
                    "streams",
                    ChaosSystem.with("database", "publish", "collect"),
                    system -> new StreamsLoad(
                            system, rows, answers, Duration.ofSeconds(2), seed, Duration.ofSeconds(timeout)),
                    new Kills(times(30), Victims.STREAMS, Duration.ofSeconds(4)));
        }
        if (soak != null) {
            return soak(runs, soak);
        }
        if (serve && (redeploy || kills != null)) {
            throw Refusal.wrongInput("--serve kills each process once; leave out --kills and --redeploy");
        }
        Chaos.Order order = new Chaos.Order(
                redeploy ? redeploys + bad : serve ? ServeRun.KILLS : times(30),
                redeploy ? OptionalInt.of(bad) : OptionalInt.empty(),
                serve,
                files,
                rows,
                seed,
                keep,
                Duration.ofSeconds(timeout));
        return CommandLock.holding(
                runs, "chaos", () -> new Chaos(home, terminal, runs, order).run() ? 0 : Refusal.BROKEN);
    }

    private int times(int usual) {
        return Objects.requireNonNullElse(kills, usual);
    }

    @FunctionalInterface
    private interface LoadMaker {
        Load make(ChaosSystem system) throws IOException;
    }

    /** Kills processes of a system of its own while it works on a load. */
    private int onLoad(Path runs, String name, List<String> processes, LoadMaker maker, Kills planned)
            throws Exception {
        if (planned.count() < 0 || files < 1 || rows < 1 || answers < 1 || commands < 1) {
            throw Refusal.wrongInput(
                    "--kills must be at least 0, and the number of files, rows, answers and commands 1");
        }
        return CommandLock.holding(runs, "chaos", () -> {
            Path folder = runs.resolve(name + "-seed-" + seed);
            ChaosSystem system = newSystem(folder, processes);
            try (Load load = maker.make(system)) {
                return leave(folder, new LoadRun(terminal, system, load, planned, seed).run()) ? 0 : Refusal.BROKEN;
            }
        });
    }

    private int soak(Path runs, String words) throws Exception {
        Matcher minutes = Pattern.compile("(\\d{1,4})m").matcher(words);
        if (!minutes.matches()) {
            throw Refusal.wrongInput("--soak " + words + ": must be minutes, such as 100m");
        }
        int length = Integer.parseInt(minutes.group(1));
        Duration patience = Duration.ofSeconds(timeout);
        return CommandLock.holding(runs, "chaos", () -> {
            Path folder = runs.resolve("soak-seed-" + seed);
            ChaosSystem system = newSystem(folder, Victims.SOAK);
            try (Load files = new ChangesLoad(system, terminal, length * 15, seed, patience);
                    Load messages = new StreamsLoad(
                            system, length * 30_000, length * 20, Duration.ofSeconds(20), seed, patience);
                    Load documents = new ReportsLoad(system, Math.max(1, length / 2), patience);
                    Load chat = new CommandsLoad(system, length * 10, patience);
                    Load pages = new PagesLoad(system, patience)) {
                SoakRun run = new SoakRun(
                        terminal,
                        system,
                        List.of(files, messages, documents, chat, pages),
                        Duration.ofMinutes(length),
                        patience,
                        seed);
                return leave(folder, run.run(runs)) ? 0 : Refusal.BROKEN;
            }
        });
    }

    /** Replaces what an earlier run has left in a folder. Ctrl-C ends the processes, which belong to no terminal. */
    private ChaosSystem newSystem(Path folder, List<String> processes) throws IOException, InterruptedException {
        ChaosSystem.endLeftovers(folder, home);
        FolderTree.remove(folder);
        ChaosSystem system = ChaosSystem.in(folder, home, terminal, processes);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                system.end();
            } catch (IOException | InterruptedException e) {
                terminal.complain("not all processes have ended; the same command ends them when it starts: " + e);
            }
        }));
        return system;
    }

    private boolean leave(Path folder, boolean clean) throws IOException {
        if (clean && !keep) {
            FolderTree.remove(folder);
        } else {
            terminal.complain("the data and logs are kept in " + folder);
        }
        return clean;
    }
}
