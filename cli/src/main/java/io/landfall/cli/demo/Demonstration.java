package io.landfall.cli.demo;

import io.cloudevents.CloudEvent;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.kafka.EventReader;
import io.landfall.deployer.kafka.KafkaClients;
import io.landfall.deployer.status.LedgerReader;
import io.landfall.deployer.status.StatusPage;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.LandfallSystem;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;

/** Puts the samples into the inbox of a running system, and follows them until their reports are delivered. */
public final class Demonstration {
    private static final Duration GLANCE = Duration.ofMillis(200);

    private final LandfallSystem system;
    private final Terminal terminal;
    private final OfficeSamples offices;
    private final FlightSample flight;
    private final List<FileProgress> files = new CopyOnWriteArrayList<>();

    public Demonstration(LandfallSystem system, Terminal terminal) {
        this.system = system;
        this.terminal = terminal;
        LocalSettings settings = system.settings();
        this.offices = new OfficeSamples(settings.home().samples(), settings.path(Setting.INBOX));
        this.flight = new FlightSample(settings.home().samples(), settings.path(Setting.INBOX));
    }

    /** Puts the samples into the inbox, those that are not there. */
    public void dropSamples(List<DatasetContract> contracts) throws IOException, InterruptedException {
        List<? extends FileOutcome> before = new LedgerReader(system.webHdfs()).newestEntries();
        DemoFiles samples = new DemoFiles(
                system.settings().home().samples(), system.settings().path(Setting.INBOX));
        WebHdfsFiles hdfs = new WebHdfsFiles(system.webHdfs());
        track(samples.put(contracts, before));
        offices.begin(hdfs, before);
        track(flight.begin(hdfs, before));
        Optional<StageEvent> upload = flight.upload();
        if (upload.isPresent()) {
            publish(upload.get());
        }
    }

    private void track(List<DemoFile> samples) {
        samples.forEach(
                sample -> files.add(new FileProgress(sample, system.settings().deliversReports())));
    }

    private void publish(StageEvent command) throws IOException, InterruptedException {
        try (Producer<String, CloudEvent> producer =
                KafkaClients.producer(system.settings().bootstrapServers())) {
            KafkaClients.publish(producer, command);
        } catch (ExecutionException e) {
            throw new IOException("the broker does not take the demo's form: " + e.getMessage(), e);
        }
    }

    /**
     * Shows how the samples move until their reports are delivered, and sums up.
     *
     * @param patience how long all may take
     * @throws Refusal if a file fails, or time is over; the message says what hangs and where to look
     */
    public void follow(Duration patience) throws IOException, InterruptedException {
        watch(patience);
        summary(new LedgerReader(system.webHdfs()).newestEntries());
        refuseUnfinished(patience);
    }

    /** Prints what to try on the page at an address that ends without a slash. */
    public void suggest(String page) {
        terminal.say(terminal.strong("Open " + page + "/"));
        boolean hasOffices = offices.has(OfficeSamples.SALES) && offices.has(OfficeSamples.COSTS);
        if (hasOffices) {
            terminal.say("  1. See the sales of four offices, and click a total to get its rows:");
            terminal.say("     " + page + "/datasets/" + OfficeSamples.SALES);
            terminal.say("  2. South has sent a corrected copy of March. Decide which one counts:");
            terminal.say("     " + page + "/questions");
            terminal.say("  3. Open the offices' cost forms, consolidated into one:");
            terminal.say("     " + page + "/datasets/" + OfficeSamples.COSTS + "/reports");
        }
        if (flight.exists()) {
            terminal.say("  %d. Open the protocol of a test flight, filled into its own Word form:"
                    .formatted(hasOffices ? 4 : 1));
            terminal.say("     " + page + "/datasets/" + FlightSample.FLIGHTS + "/reports");
        }
    }

    private void watch(Duration patience) throws IOException {
        ProgressView view = new ProgressView(terminal);
        view.show(files);
        long deadline = System.nanoTime() + patience.toNanos();
        try (EventReader events = new EventReader(system.settings().bootstrapServers(), List.of(EventType.values()))) {
            while (!(offices.isOver() && flight.isOver() && files.stream().allMatch(FileProgress::isOver))
                    && System.nanoTime() < deadline) {
                boolean news = false;
                for (StageEvent event : events.next(GLANCE)) {
                    offices.take(event.data());
                    track(flight.take(event.data()));
                    for (FileProgress file : files) {
                        news |= file.take(event.data());
                    }
                }
                if (news) {
                    view.show(files);
                }
            }
        }
    }

    private void summary(List<? extends FileOutcome> ledger) {
        for (FileProgress file : files) {
            Optional<? extends FileOutcome> entry = ledger.stream()
                    .filter(candidate ->
                            candidate.file().fileId().equals(file.sample().fileId()))
                    .findFirst();
            terminal.say("");
            terminal.say(terminal.strong(Terminal.plain(file.sample().path())));
            entry.ifPresent(found -> lines(found).forEach(terminal::say));
            documents(file).forEach(terminal::say);
        }
    }

    private List<String> lines(FileOutcome entry) {
        List<String> lines = new ArrayList<>();
        lines.add("  rows     " + StatusPage.rows(entry.rows()));
        if (entry.rows().quarantined() > 0) {
            lines.add("           ./landfall rejects " + entry.file().dataset() + " writes them as a table to correct");
        }
        return lines;
    }

    private List<String> documents(FileProgress file) {
        Path outbox = system.settings().path(Setting.OUTBOX);
        List<String> lines = new ArrayList<>();
        for (EventData.Document document : file.documents()) {
            lines.add("  %-8s %s"
                    .formatted(lines.isEmpty() ? "report" : "", outbox + "/" + Terminal.plain(document.path())));
        }
        if (!lines.isEmpty()
                && file.documents().stream()
                        .noneMatch(document -> document.kind().equals("pdf"))) {
            lines.add("           no PDF without LibreOffice, such as apt-get install libreoffice-writer-nogui");
        }
        return lines;
    }

    private void refuseUnfinished(Duration patience) {
        List<String> problems = new ArrayList<>();
        for (FileProgress file : files) {
            String path = Terminal.plain(file.sample().path());
            if (file.failure().isPresent()) {
                problems.add(path + " failed: " + Terminal.plain(file.failure().get()));
            } else if (file.next().isPresent()) {
                Milestone next = file.next().get();
                problems.add("%s is not %s after %d s; see %s"
                        .formatted(
                                path,
                                next == Milestone.REPORTED ? "reported" : next.word(),
                                patience.toSeconds(),
                                system.table().log(next.process())));
            }
        }
        offices.problems().forEach(problem -> problems.add(Terminal.plain(problem)));
        flight.problem().ifPresent(problem -> problems.add(Terminal.plain(problem)));
        if (!problems.isEmpty()) {
            problems.add("the system runs on; ./landfall status shows how it is, ./landfall down ends it");
            throw Refusal.broken(String.join("\n", problems));
        }
    }
}
