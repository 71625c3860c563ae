package io.landfall.job.direct;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.claim.ClaimFiles;
import io.landfall.job.landing.copy.InboxReader;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.CatchUp;
import io.landfall.job.ledger.Commits;
import io.landfall.job.upgrade.HistoriesInForce;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.rows.export.CountingFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.sql.SqlCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Processes the files of a folder with the job's own stages and commands, in this process and over a store in a local folder. Each call
 * returns when nothing is left to do. It only reads the folder, whatever a contract's {@code landfall.after} says. Large files are not
 * copied, so a call fails if it needs one that was changed after it landed.
 */
public final class DirectJob implements AutoCloseable {
    private static final String BY = "combine";

    /** Each thread holds a row group and some files in memory. */
    private static final long HEAP_PER_THREAD = 200L << 20;

    private final Path store;
    private final JobSettings settings;
    private final Hdfs hdfs;
    private final JobContracts contracts;
    private final ExecutorService threads;
    private final ProcessClaims claims;

    /** Keeps all that it writes below {@code scratch}, an existing folder that the caller removes. */
    public DirectJob(Path folder, Path scratch, Progress progress) throws IOException {
        Path emptyInbox = Files.createDirectory(scratch.toAbsolutePath().resolve("inbox"));
        this.store = Files.createDirectory(scratch.resolve("store"));
        String root = Hdfs.scratchRoot(store);
        this.settings = new JobSettings(
                root,
                emptyInbox.toString(),
                Duration.ZERO,
                Duration.ZERO,
                Settings.of(Map.of()).bytes(Setting.RANGE_SIZE));
        this.hdfs = Hdfs.connect(root);
        this.contracts = new JobContracts(() -> Hdfs.connect(root));
        Runtime machine = Runtime.getRuntime();
        this.threads = Executors.newFixedThreadPool(
                (int) Math.max(1, Math.min(machine.availableProcessors(), machine.maxMemory() / HEAP_PER_THREAD)));
        this.claims = new ProcessClaims(
                settings, contracts, hdfs, new InboxReader(folder.toAbsolutePath()), threads, progress);
        HistoriesInForce.beginIfNew(hdfs);
    }

    /** What would be on HDFS. */
    public Hdfs store() {
        return hdfs;
    }

    public Path file(Part part) {
        return store.resolve(part.path());
    }

    /** Puts the contract of a new dataset into force. */
    public DatasetContract apply(Document document) throws IOException {
        DatasetContract contract = ContractReader.read(document.name(), document.content());
        SqlCheck.requireEngine(contract);
        String dataset = contract.dataset();
        new ApplyContracts(hdfs, Clock.systemUTC())
                .apply(List.of(new Document(dataset + ContractReader.SUFFIX, document.content())), BY);
        return contract(dataset);
    }

    /** The contract in force, which answers may have changed. */
    public DatasetContract contract(String dataset) throws IOException {
        return Objects.requireNonNull(contracts.latest().byDataset().get(dataset));
    }

    /** Processes the files that a scan of the folder has found. */
    public void process(FolderAtRest.Arrivals arrivals) throws IOException, InterruptedException {
        ClaimFiles files = new ClaimFiles(hdfs);
        List<Claim> all = new ArrayList<>();
        for (List<SettledFile> unit : arrivals.units()) {
            all.addAll(files.claim(unit.get(0).dataset(), unit));
        }
        claims.process(all);
        for (String dataset : all.stream().map(Claim::about).distinct().toList()) {
            claims.process(CatchUp.one(hdfs, dataset).claims()); // files may have widened a type
        }
    }

    /** Carries out a command with the parts of this job. */
    public interface Commanding {
        Claims carryOut(JobSettings settings, JobContracts contracts, ExecutorService threads) throws IOException;
    }

    /** Carries out a command about a dataset, and processes what follows from it. Returns the command's events. */
    public List<StageEvent> command(String dataset, Commanding command) throws IOException, InterruptedException {
        Claims done = command.carryOut(settings, contracts, threads);
        claims.process(done.claims());
        claims.process(CatchUp.one(hdfs, dataset).claims()); // as the job does when it sees a new contract
        return done.events();
    }

    /** The files that count in a history of the store, by their dates and then by their names. */
    public List<CountingFile> counting(History history) throws IOException {
        List<Version> versions = history.state().counting().stream()
                .sorted(Comparator.comparing((Version version) -> version.facts()
                                .span()
                                .map(Span::first)
                                .or(() -> version.facts().date())
                                .orElse(LocalDateTime.MAX))
                        .thenComparing(Version::name))
                .toList();
        Map<String, LedgerEntry> entries = history.entries(versions);
        return versions.stream()
                .map(version -> new CountingFile(
                        version,
                        Objects.requireNonNull(entries.get(version.id())),
                        history.state().ended(version.id()),
                        claims.lines(version.stored().file()),
                        claims.summary(version.stored().file())))
                .toList();
    }

    /** What the rejected rows of a file hold. */
    public UnstoredRows unstored(CountingFile file) {
        return claims.unstored(file.version().stored().file());
    }

    @Override
    public void close() {
        threads.shutdownNow();
        claims.close();
        Commits.forget(hdfs);
        FileHistory.forget(hdfs);
    }
}
