package io.landfall.collect;

import io.landfall.collect.CollectDataset.Means;
import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.http.ApiSecrets;
import io.landfall.collect.login.Logins;
import io.landfall.collect.topic.Brokers;
import io.landfall.collect.topic.RunWindow;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.rest.RestMarks;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.internal.upgrade.notes.UpgradeNotes;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.liveness.Heartbeat;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.OutboundProxy;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process that fetches rows from APIs and topics. Each dataset has a thread of its own, so that a slow source delays no other. */
public final class CollectMain {
    private static final Logger LOG = LoggerFactory.getLogger(CollectMain.class);
    private static final int WRONG_SETTINGS = 2;

    /** Follows the name of a dataset in that of the thread for its window. */
    private static final String WINDOW = ".window";

    private static final long PAUSE_MILLIS = 1_000;

    /** While no contract has a source. */
    private static final long IDLE_PAUSE_MILLIS = 3_000;

    private static final Duration LONGEST_ANSWER = Duration.ofMinutes(2);

    /** Whatever has started the process sees it ready before it rests. */
    private static final Duration MIN_LIFE = Duration.ofSeconds(20);

    private final Optional<RestMarks> marks = RestMarks.ofThisProcess();
    private final Instant started = SteadyTime.now();
    private final WebHdfsFiles files;
    private final Means means;
    private final Map<String, Running> running = new HashMap<>();
    private Map<String, Work> wanted = Map.of();
    private int known;
    private Instant since = Instant.EPOCH;
    private boolean isBegun;
    private boolean hasOldNotes;

    private CollectMain(WebHdfsFiles files, Means means) {
        this.files = files;
        this.means = means;
    }

    private record Running(String contract, Thread thread) {}

    /** What a thread is to do under a contract. */
    private record Work(String contract, Supplier<Runnable> thread) {}

    /** Runs until the process is asked to end; it may end at any time. */
    @SuppressWarnings("SystemOut") // the one clear line for the person who started it
    public static void main(String[] arguments) throws InterruptedException {
        try {
            Settings settings = Settings.of(System.getenv());
            Logins logins = Logins.of(settings.text(Setting.TOPIC_LOGINS));
            CollectMain collector = new CollectMain(
                    WebHdfsFiles.at(settings.uri(Setting.WEBHDFS), settings.uri(Setting.HDFS)),
                    new Means(
                            JobCommands.on(settings.text(Setting.KAFKA)),
                            new ApiClient(
                                    settings.list(Setting.API_HOSTS),
                                    ApiSecrets.of(settings.text(Setting.API_SECRETS)),
                                    logins,
                                    OutboundProxy.of(settings),
                                    LONGEST_ANSWER),
                            new Brokers(
                                    settings.text(Setting.KAFKA), Set.copyOf(settings.list(Setting.API_HOSTS)), logins),
                            new AtomicInteger()));
            UpgradeNotes.start("collect", collector.files.hdfs());
            Heartbeat.start(List.of(Thread.currentThread()));
            LOG.info("collector: ready");
            collector.run();
        } catch (InvalidSettingsException e) {
            System.err.println(e.getMessage());
            System.exit(WRONG_SETTINGS);
        }
    }

    private void run() throws InterruptedException {
        while (true) {
            try {
                lookForContracts();
                if (keepRunning()) {
                    hasOldNotes = true;
                }
                if (hasOldNotes) {
                    removeOldNotes();
                    hasOldNotes = false;
                }
                if (marks.isPresent()) {
                    mark(marks.get());
                }
            } catch (IOException | RuntimeException e) {
                LOG.info("can't look for new contracts: {}", e.toString());
            }
            Thread.sleep(running.isEmpty() ? IDLE_PAUSE_MILLIS : PAUSE_MILLIS);
        }
    }

    /** Without a source there is no work until the contracts change. */
    private void mark(RestMarks own) throws IOException {
        if (!running.isEmpty() || UpgradeNotes.areNeeded() || SteadyTime.now().isBefore(started.plus(MIN_LIFE))) {
            own.clearIdle();
        } else {
            own.markIdleUntil(Layout.contractSet(known + 1));
        }
    }

    private void lookForContracts() throws IOException {
        ContractStore store = new ContractStore(files);
        Optional<ContractSet> next = store.newerThan(known);
        if (next.isEmpty()) {
            return;
        }
        since = next.get().at();
        Map<String, Work> work = new HashMap<>();
        int topics = 0;
        for (Map.Entry<String, String> each : next.get().contracts().entrySet()) {
            try {
                DatasetContract contract = store.contract(each.getKey(), each.getValue());
                if (contract.arrival().source().isPresent()) {
                    work.put(each.getKey(), new Work(contract.sha256(), () -> collect(contract)));
                }
                if (contract.arrival().source().orElse(null) instanceof TopicSource topic) {
                    topics++;
                    topic.window()
                            .ifPresent(window -> work.put(
                                    each.getKey() + WINDOW, new Work(contract.sha256(), () -> window(contract))));
                }
            } catch (InvalidContractException e) {
                LOG.warn("the contract of {} is not supported; nothing is fetched for it", each.getKey(), e);
            }
        }
        wanted = work;
        known = next.get().number();
        means.topics().set(topics);
    }

    private Runnable collect(DatasetContract contract) {
        return new CollectDataset(contract, since, files.hdfs(), means, Clock.systemUTC());
    }

    private Runnable window(DatasetContract contract) {
        Obstacle obstacle = new Obstacle(files.hdfs(), contract.dataset() + WINDOW, Clock.systemUTC());
        return new RunWindow(contract, means.brokers(), obstacle);
    }

    /** What is wrong with an API no longer matters when its contract is gone. */
    private void removeOldNotes() throws IOException, InterruptedException {
        for (String note : files.names(Layout.UNCOLLECTED)) {
            if (running.keySet().stream().noneMatch(name -> note.equals(name + Obstacle.SUFFIX))) {
                files.hdfs().delete(Layout.UNCOLLECTED + "/" + note);
            }
        }
    }

    /**
     * Starts and ends threads. No work is done twice: the old thread ends before that of a new contract begins.
     *
     * @return whether there are threads for other work than before
     */
    private boolean keepRunning() {
        Set<String> before = Set.copyOf(running.keySet());
        running.forEach((name, one) -> {
            Work work = wanted.get(name);
            if (work == null || !work.contract().equals(one.contract())) {
                one.thread().interrupt();
            }
        });
        running.values().removeIf(one -> !one.thread().isAlive());
        wanted.forEach((name, work) -> {
            if (!running.containsKey(name)) {
                Thread thread = Daemons.start(name, work.thread().get());
                running.put(name, new Running(work.contract(), thread));
            }
        });
        boolean isFirst = !isBegun;
        isBegun = true;
        return isFirst || !before.equals(running.keySet());
    }
}
