package io.landfall.bot.page.campaign;

import io.landfall.bot.state.dataset.Histories;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.formula.NestedValues;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.UsualLength;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the runs of one dataset from its history and ledger. What it keeps in memory never changes on HDFS. */
final class Campaign {
    /** A change has about the time of the entries that it commits. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofDays(1);

    private static final int PARALLEL_READS = 8;

    private final Histories histories;
    private final LedgerFiles hdfs;
    private final String dataset;
    private final OlderContracts contracts;
    private final Map<Version.Stored, Sealed> sealed = new HashMap<>();
    private final Map<Version.Stored, Optional<Version>> earlier = new HashMap<>();

    Campaign(Histories histories, LedgerFiles hdfs, String dataset, OlderContracts contracts) {
        this.histories = histories;
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.contracts = contracts;
    }

    private record Sealed(RunVerdict verdict, Map<String, String> parameters, List<Message> parameterProblems) {}

    private record Counting(long change, List<Version> versions, Set<String> unreadPaths) {
        static Counting of(DatasetState state) {
            return new Counting(
                    state.number(),
                    state.counting(),
                    state.places().stream()
                            .filter(place -> place.outcome().isUnread())
                            .map(place -> place.file().fileId())
                            .collect(Collectors.toSet()));
        }
    }

    /** The runs that are wanted, the newest first. */
    synchronized List<Run> runs(DatasetContract today, Predicate<Version> isWanted) throws IOException {
        Counting all = histories.readNewest(dataset, Counting::of);
        List<Version> versions = all.versions().stream()
                .filter(isWanted)
                .sorted(Comparator.comparing(Version::modified)
                        .thenComparing(Version::name)
                        .reversed())
                .toList();
        forgetAllBut(all.versions());
        findEarlier(versions, all.change());
        List<Version> needed = withEarlier(versions);
        contracts.readWithLookups(hdfs, today, needed);
        readEntries(needed);
        Predicate<Version> isCurrent = version -> !contracts.isOutdated(version.stored(), today)
                && (version.stored().contract().equals(today.sha256())
                        || contracts.find(version.stored().contract()).isPresent());
        Map<String, Long> names =
                all.versions().stream().collect(Collectors.groupingBy(Version::name, Collectors.counting()));
        UsualLength usual = UsualLength.of(all.versions());
        List<Run> runs = new ArrayList<>();
        for (Version version : versions) {
            Sealed own = entryOf(version)
                    .orElseThrow(() -> new IOException("the ledger lacks the entry "
                            + version.stored().file().key()));
            runs.add(new Run(
                    version,
                    version.name()
                            + (names.getOrDefault(version.name(), 0L) > 1
                                    ? " (" + version.stored().file().generation() + ")"
                                    : ""),
                    own.parameters(),
                    own.parameterProblems(),
                    own.verdict(),
                    !isCurrent.test(version),
                    earlierOf(version)
                            .filter(old -> isCurrent.test(version) && !isCurrent.test(old))
                            .flatMap(this::entryOf)
                            .map(Sealed::verdict),
                    all.unreadPaths().contains(version.path()),
                    usual.remarkOn(version)));
        }
        return runs;
    }

    private Optional<Sealed> entryOf(Version version) {
        return Optional.ofNullable(sealed.get(version.stored()));
    }

    private Optional<Version> earlierOf(Version version) {
        return earlier.getOrDefault(version.stored(), Optional.empty());
    }

    private List<Version> withEarlier(List<Version> versions) {
        return Stream.concat(versions.stream(), versions.stream().flatMap(version -> earlierOf(version).stream()))
                .toList();
    }

    private void forgetAllBut(List<Version> counting) {
        earlier.keySet().retainAll(counting.stream().map(Version::stored).collect(Collectors.toSet()));
        sealed.keySet()
                .retainAll(withEarlier(counting).stream().map(Version::stored).collect(Collectors.toSet()));
    }

    /** Goes back in the history to the changes that gave versions their present rows. */
    private void findEarlier(List<Version> versions, long newest) throws IOException {
        Map<String, Version.Stored> open = new HashMap<>();
        versions.stream()
                .filter(version ->
                        !version.id().equals(version.stored().file().key()) && !earlier.containsKey(version.stored()))
                .forEach(version -> open.put(version.id(), version.stored()));
        Instant since = open.values().stream()
                .map(stored -> stored.sealedAt().minus(MAX_CLOCK_DIFFERENCE))
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        History history = new History(hdfs, dataset);
        for (long number = newest; number > 0 && !open.isEmpty(); number--) {
            Optional<Change> change = history.change(number);
            if (change.isEmpty() || change.get().cause().at().isBefore(since)) {
                break;
            }
            for (Version old : change.get().before()) {
                Version.Stored now = open.get(old.id());
                if (now != null && !now.file().key().equals(old.stored().file().key())) {
                    earlier.put(now, Optional.of(old));
                    open.remove(old.id());
                }
            }
        }
        open.values().forEach(stored -> earlier.put(stored, Optional.empty()));
    }

    private void readEntries(List<Version> versions) throws IOException {
        Map<String, List<Version.Stored>> byUnit = versions.stream()
                .map(Version::stored)
                .filter(stored -> !sealed.containsKey(stored))
                .collect(Collectors.groupingBy(Version.Stored::unit));
        ExecutorService readers = Executors.newFixedThreadPool(PARALLEL_READS);
        try {
            List<Future<Map<Version.Stored, Sealed>>> units = new ArrayList<>();
            byUnit.forEach((unit, wanted) -> units.add(readers.submit(() -> readUnit(unit, wanted))));
            for (Future<Map<Version.Stored, Sealed>> unit : units) {
                sealed.putAll(unit.get());
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("reading the ledger of " + dataset + " was interrupted", e);
        } finally {
            readers.shutdownNow();
        }
    }

    private Map<Version.Stored, Sealed> readUnit(String unit, List<Version.Stored> wanted) throws IOException {
        Map<String, List<Version.Stored>> byKey = wanted.stream()
                .collect(Collectors.groupingBy(stored -> stored.file().key()));
        Map<Version.Stored, Sealed> found = new HashMap<>();
        for (LedgerEntry entry :
                new Ledger(hdfs).entries(new UnitRef(dataset, unit)).orElse(List.of())) {
            for (Version.Stored stored : byKey.getOrDefault(entry.file().key(), List.of())) {
                found.put(
                        stored,
                        new Sealed(
                                RunVerdict.of(entry.codedNotes()).orElse(RunVerdict.NO_LIMITS),
                                labelled(NestedValues.withWholeLists(entry.parameters())),
                                entry.codedNotes().stream()
                                        .filter(ExpectedParameters::isProblem)
                                        .toList()));
            }
        }
        return found;
    }

    /** Leaves out the names of the companions, unless two of them have the same key. */
    private static Map<String, String> labelled(Map<String, String> parameters) {
        Map<String, String> labelled = new TreeMap<>();
        parameters.forEach((name, value) -> labelled.put(name.substring(name.indexOf('.') + 1), value));
        return labelled.size() == parameters.size() ? labelled : parameters;
    }
}
