package io.landfall.job.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.Claim;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The only writer of histories. A process keeps the state of each dataset, and works on it under a lock; between processes, the
 * first to write a number wins, and the other decides again. Safe for several threads.
 */
public final class Commits {
    /** A claim takes dozens of calls to HDFS, and seconds on a busy machine. */
    private static final int FIRST_PATHS = 10;

    private static final Map<String, Commits> BY_ROOT = new ConcurrentHashMap<>();

    private final Hdfs hdfs;
    private final Map<String, Locked> datasets = new ConcurrentHashMap<>();

    private record Locked(ReentrantLock lock, DatasetWriter writer) {}

    private interface Work<T, E extends Exception> {
        T in(Transaction transaction) throws IOException, E;
    }

    Commits(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** The one of this process for a root. */
    public static Commits of(Hdfs hdfs) {
        return BY_ROOT.computeIfAbsent(hdfs.root(), any -> new Commits(hdfs));
    }

    /** Frees what is kept of a temporary root. */
    public static void forget(Hdfs hdfs) {
        BY_ROOT.remove(hdfs.root());
    }

    /** Reads from the newest state, which must not be kept. */
    public <T> T read(String dataset, Function<DatasetState, T> reader) throws IOException {
        return locked(dataset, transaction -> reader.apply(transaction.state()));
    }

    /** What a contract would do to the rows and totals of each closed period. */
    public List<Closing.Move> closedMoves(DatasetContract contract) throws IOException, ImpossibleStepException {
        return locked(contract.dataset(), transaction -> transaction.closedMoves(contract));
    }

    /** Commits steps under the contract in force. A cause whose id is not empty commits once, and then returns the same change. */
    public Committed commit(String dataset, Change.Cause cause, List<? extends Step> steps)
            throws IOException, ImpossibleStepException {
        Committed done = locked(dataset, transaction -> transaction.command(cause, steps, List.of()));
        return withOutdatedChecks(dataset, withCorrections(dataset, done, false));
    }

    /** The same with the entry of a generation without rows, which the caller has claimed. */
    public Committed commit(String dataset, Change.Cause cause, List<? extends Step> steps, LedgerEntry.Builder own)
            throws IOException, ImpossibleStepException {
        LedgerEntry entry = own.time(LedgerEntry.SEALED, cause.at()).build();
        return withOutdatedChecks(
                dataset, locked(dataset, transaction -> transaction.command(cause, steps, List.of(entry))));
    }

    /** What the command with this id has committed, if anything. */
    public Optional<Committed> committed(String dataset, String id) throws IOException {
        return locked(dataset, transaction -> transaction.committedBefore(id));
    }

    /** Commits the files of a unit, unless it has its ledger file. The entries that are written follow the verdicts. */
    public Committed seal(ClosedUnit unit) throws IOException {
        String dataset = unit.unit().dataset();
        Committed sealed = withCorrections(dataset, locked(dataset, transaction -> transaction.seal(unit)), false);
        // The contract may have changed while these files were on their way.
        Set<String> overtaken = unit.entries().stream()
                .filter(entry -> entry.status() == LedgerEntry.Status.SEALED
                        && !entry.contractSha256().equals(sealed.change().contract()))
                .map(entry -> entry.file().fileId())
                .collect(Collectors.toSet());
        return withOutdatedChecks(
                dataset, overtaken.isEmpty() ? sealed : withOutdatedRows(dataset, sealed, overtaken::contains));
    }

    /** The same for a caller that can't land claims. What the ledger lacks is left to {@link #catchUp}. */
    public void record(ClosedUnit unit) throws IOException {
        locked(unit.unit().dataset(), transaction -> transaction.record(unit));
    }

    /** Takes up the contract in force, and completes what a lost process has left. */
    public Committed catchUp(String dataset) throws IOException {
        return catchUp(dataset, path -> true);
    }

    private Committed catchUp(String dataset, Predicate<String> paths) throws IOException {
        Committed done = withCorrections(dataset, locked(dataset, Transaction::catchUp), true);
        return withOutdatedChecks(dataset, withOutdatedRows(dataset, done, paths));
    }

    /**
     * The same for a person who waits, so it claims only the first outdated files. {@link CatchUp} claims the others as soon as the
     * next scan sees the new contract.
     */
    public Committed beginCatchUp(String dataset) throws IOException {
        Set<String> first = new HashSet<>();
        return catchUp(dataset, path -> first.contains(path) || (first.size() < FIRST_PATHS && first.add(path)));
    }

    /** Costs no read and no lock unless the dataset has a form or a year to date. */
    private Committed withOutdatedChecks(String dataset, Committed done) throws IOException {
        DatasetWriter writer = of(dataset).writer();
        if (!writer.hasChecks()) {
            return done;
        }
        List<Version> outdated = locked(dataset, transaction -> {
            DatasetState state = transaction.state();
            writer.comparing();
            return writer.forms().outdated(state);
        });
        List<Claim> claims = new ArrayList<>(done.claims());
        claims.addAll(new OutdatedRows(hdfs).claimForChecks(outdated));
        return new Committed(done.change(), done.events(), claims);
    }

    private Committed withCorrections(String dataset, Committed done, boolean catchesUp) throws IOException {
        if (catchesUp ? read(dataset, DatasetState::number) == 0 : !KeepCorrections.mayFollow(done.change())) {
            return done;
        }
        DatasetContract contract = locked(
                dataset, transaction -> of(dataset).writer().lastComparing().contract());
        List<Claim> claims = new ArrayList<>(done.claims());
        KeepCorrections keeping = new KeepCorrections(hdfs, this, contract);
        claims.addAll(keeping.claim(done.change(), catchesUp));
        List<Step.Ask> questions = keeping.stranded().stream()
                .map(version -> new Step.Ask(version.id()))
                .toList();
        List<StageEvent> events = new ArrayList<>(done.events());
        if (!questions.isEmpty()) {
            Committed asked = ask(dataset, questions);
            events.addAll(asked.events());
            claims.addAll(asked.claims());
        }
        return new Committed(done.change(), events, claims);
    }

    private Committed ask(String dataset, List<Step.Ask> questions) throws IOException {
        Change.Cause cause = Committed.cause(Change.Kind.REVIEW, Instant.now());
        try {
            return locked(dataset, transaction -> transaction.command(cause, questions, List.of()));
        } catch (ImpossibleStepException e) {
            throw new IllegalStateException("asking is possible in any state of " + dataset, e);
        }
    }

    /** Claims outside of the lock, since there may be thousands. */
    private Committed withOutdatedRows(String dataset, Committed done, Predicate<String> paths) throws IOException {
        if (read(dataset, DatasetState::number) == 0) {
            return done;
        }
        DatasetContract contract =
                locked(dataset, transaction -> of(dataset).writer().comparing().contract());
        List<Claim> claims = new ArrayList<>(done.claims());
        claims.addAll(new OutdatedRows(hdfs).claim(contract, paths));
        claims.addAll(new OutdatedQuestions(hdfs, this).claim(contract, paths));
        return new Committed(done.change(), done.events(), claims);
    }

    /** Has the next use look for ledger entries without a change, as the first use in a process does. */
    public void expectUnadopted(String dataset) {
        of(dataset).writer().expectUnadopted();
    }

    /** Frees the memory of a dataset that is not in use. The next use reads its history again. */
    void release(String dataset) {
        Locked locked = datasets.get(dataset);
        if (locked != null && locked.lock().tryLock()) {
            try {
                locked.writer().release();
            } finally {
                locked.lock().unlock();
            }
        }
    }

    private Locked of(String dataset) {
        return datasets.computeIfAbsent(
                dataset, any -> new Locked(new ReentrantLock(true), new DatasetWriter(hdfs, dataset)));
    }

    private <T, E extends Exception> T locked(String dataset, Work<T, E> work) throws IOException, E {
        Locked locked = of(dataset);
        try {
            locked.lock().lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the job ended while it waited for the history of " + dataset);
        }
        try {
            return work.in(new Transaction(hdfs, dataset, locked.writer()));
        } finally {
            locked.lock().unlock();
        }
    }
}
