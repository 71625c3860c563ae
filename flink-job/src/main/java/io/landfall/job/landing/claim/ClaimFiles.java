package io.landfall.job.landing.claim;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.ArrivalNotice.WaitingFile;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.ChangedTimes;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Gives each version of a file a generation of its own, and puts files that settled together into units of work. Claims and
 * ledger on HDFS decide, not Flink's state, so that a restore of any savepoint finds the same generations again.
 */
public final class ClaimFiles {
    private static final int LEAST_TOGETHER = 2;

    private final Hdfs hdfs;
    private final FileHistory history;
    private final @Nullable ChangedTimes times;

    /** For a folder whose times are reliable. */
    public ClaimFiles(Hdfs hdfs) {
        this(hdfs, null);
    }

    ClaimFiles(Hdfs hdfs, @Nullable ChangedTimes times) {
        this.times = times;
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
    }

    /**
     * Finds or makes the claims of these versions. A version that is sealed already gets a claim that stands nowhere.
     *
     * @param settled files of one dataset, found under one contract, last changed on one day (UTC)
     */
    public List<Claim> claim(String dataset, List<SettledFile> settled) throws IOException {
        synchronized (history.claimLock(dataset)) {
            List<Claim> claims = new ArrayList<>();
            LastingAnswers answers = LastingAnswers.read(hdfs, dataset);
            List<SettledFile> alone =
                    settled.size() < LEAST_TOGETHER ? settled : together(dataset, settled, answers, claims);
            for (SettledFile file : alone) {
                claims.add(alone(file, answers));
            }
            return claims;
        }
    }

    /** Claims the files that were never seen before as one unit; gives those that are not in such a unit. */
    private List<SettledFile> together(
            String dataset, List<SettledFile> settled, LastingAnswers answers, List<Claim> claims) throws IOException {
        Map<String, SettledFile> byId = new TreeMap<>();
        Map<String, List<String>> spellings = new HashMap<>();
        for (SettledFile file : settled) {
            List<String> ids = FileRef.idsOf(dataset, file.name());
            byId.put(ids.get(0), file);
            spellings.put(ids.get(0), ids.subList(1, ids.size()));
        }
        Set<String> all = new HashSet<>(byId.keySet());
        spellings.values().forEach(all::addAll);
        Map<String, Claim> openUnits = history.openUnits(dataset, all);
        Set<String> known = known(dataset, all);
        known.addAll(openUnits.keySet());
        Set<Claim> open = new LinkedHashSet<>();
        List<ClaimedFile> fresh = new ArrayList<>();
        List<SettledFile> alone = new ArrayList<>();
        for (Map.Entry<String, SettledFile> each : byId.entrySet()) {
            SettledFile file = each.getValue();
            FileRef first = new FileRef(dataset, each.getKey(), 1, file.name());
            Optional<Claim> claim = Optional.ofNullable(openUnits.get(each.getKey()));
            if (claim.flatMap(of -> of.find(first))
                    .filter(of -> of.isVersion(file))
                    .isPresent()) {
                open.add(claim.get());
            } else if (known.contains(each.getKey())
                    || spellings.getOrDefault(each.getKey(), List.of()).stream()
                            .anyMatch(id -> known.contains(id) || byId.containsKey(id))) {
                alone.add(file);
            } else {
                fresh.add(ClaimedFile.of(first, file, answers));
            }
        }
        claims.addAll(open);
        if (fresh.size() >= LEAST_TOGETHER) {
            fresh.sort(Comparator.comparing(file -> file.file().name()));
            claims.add(own(Claim.of(
                    new UnitRef(dataset, id(fresh)), fresh, settled.get(0).contract())));
        } else {
            fresh.forEach(file -> alone.add(byId.get(file.file().fileId())));
        }
        alone.sort(Comparator.comparing(SettledFile::modified)); // of two spellings the newer file counts
        return alone;
    }

    /** Ids of files that were claimed or sealed before. */
    private Set<String> known(String dataset, Set<String> fileIds) throws IOException {
        // The queue first: an entry is written before its file leaves the queue.
        Set<String> known = new HashSet<>();
        for (String name : hdfs.among(Layout.queue(dataset), names(fileIds, ".claim"))) {
            known.add(name.substring(0, name.indexOf('-')));
        }
        for (String name : hdfs.among(Layout.ledger(dataset), names(fileIds, ".jsonl"))) {
            known.add(name.substring(0, name.indexOf('-')));
        }
        known.addAll(history.sealedUnits(dataset, fileIds).keySet());
        return known;
    }

    private static Set<String> names(Set<String> fileIds, String suffix) {
        Set<String> names = new TreeSet<>();
        fileIds.forEach(fileId -> names.add(fileId + "-g1" + suffix));
        return names;
    }

    /** The same versions of the same files always give the same unit. */
    private static String id(List<ClaimedFile> files) {
        MessageDigest digest = Hashes.digest("SHA-256");
        files.stream()
                .sorted(Comparator.comparing(file -> file.file().fileId()))
                .map(file -> file.file().fileId() + " " + file.bytes() + " " + file.modified() + "\n")
                .forEach(line -> digest.update(line.getBytes(StandardCharsets.UTF_8)));
        return "u" + Hashes.hex(digest).substring(0, 16);
    }

    /** Writes a claim, unless it stands. */
    private Claim own(Claim claim) throws IOException {
        if (hdfs.writeNew(Layout.claim(claim.unit()), Json.bytes(claim))) {
            return claim;
        }
        return LostFile.read(hdfs, Layout.claim(claim.unit()), Claim.class)
                .orElse(claim); // sealed since: landing finds its ledger
    }

    private Claim alone(SettledFile settled, LastingAnswers answers) throws IOException {
        String fileId = history.idOf(settled.dataset(), settled.name());
        PathGenerations earlier = new PathGenerations(settled);
        int generation = 1;
        while (true) {
            FileRef file = new FileRef(settled.dataset(), fileId, generation, settled.name());
            ClaimedFile claimed = ClaimedFile.of(file, settled, answers);
            if (addIfTaken(settled, claimed, earlier)) {
                generation++;
                continue;
            }
            Optional<Claim> known = earlier.known();
            if (known.isEmpty() && generation > 1) {
                known = withOtherTime(settled, file, answers);
            }
            if (known.isPresent()) {
                return known.get();
            }
            Claim claim = Claim.of(claimed, settled.contract());
            if (own(claim).equals(claim)) {
                if (history.entry(file).isEmpty()) {
                    return claim;
                }
                hdfs.delete(Layout.claim(claim.unit())); // a command claimed and closed it meanwhile
            }
        }
    }

    /** The claim of an earlier generation, if nothing but the file's time has changed since the one before {@code next}. */
    private Optional<Claim> withOtherTime(SettledFile settled, FileRef next, LastingAnswers answers)
            throws IOException {
        IntFunction<FileRef> file = generation -> new FileRef(next.dataset(), next.fileId(), generation, next.name());
        Optional<LedgerEntry> newest = history.entry(file.apply(next.generation() - 1));
        if (newest.filter(entry -> entry.status() == LedgerEntry.Status.WITHDRAWN)
                        .isPresent()
                && next.generation() > 2) {
            newest = history.entry(file.apply(next.generation() - 2));
        }
        if (times == null || newest.isEmpty() || !times.isSameFile(settled, newest.get())) {
            return Optional.empty();
        }
        SettledFile asBefore = new SettledFile(
                settled.dataset(),
                settled.contract(),
                settled.name(),
                settled.bytes(),
                newest.get().modified(),
                settled.settledAt(),
                settled.checksum(),
                settled.companions());
        PathGenerations earlier = new PathGenerations(asBefore);
        for (int generation = 1; generation < next.generation(); generation++) {
            addIfTaken(asBefore, ClaimedFile.of(file.apply(generation), asBefore, answers), earlier);
        }
        return earlier.known();
    }

    /** Adds a generation that is claimed or closed; returns whether it is. */
    private boolean addIfTaken(SettledFile settled, ClaimedFile claimed, PathGenerations earlier) throws IOException {
        FileRef file = claimed.file();
        // The queue first: an entry is written before its file leaves the queue.
        Optional<Claim> open = history.openUnit(file);
        Optional<Claim> standing = open.isPresent() || !hdfs.exists(Layout.claim(UnitRef.of(file)))
                ? open
                : LostFile.read(hdfs, Layout.claim(UnitRef.of(file)), Claim.class);
        Optional<LedgerEntry> closed = history.entry(file);
        if (closed.isPresent()) {
            LedgerEntry entry = closed.get();
            Claim claim = Claim.of(new UnitRef(file.dataset(), entry.unit()), List.of(claimed), settled.contract());
            earlier.add(
                    entry.file(),
                    entry.timings().getOrDefault(LedgerEntry.ARRIVED, Instant.EPOCH),
                    Optional.of(claim).filter(any -> ClaimedFile.isVersion(settled, entry)));
            return true;
        }

        standing.filter(claim -> claim.reprocess().isEmpty())
                .flatMap(claim -> claim.find(file))
                .ifPresent(its ->
                        earlier.add(its.file(), its.arrivedAt(), standing.filter(any -> its.isVersion(settled))));
        return standing.isPresent();
    }

    /** The generation that a file which waits now would get; nothing is claimed. */
    FileRef expected(WaitingFile waiting) throws IOException {
        String fileId = history.idOf(waiting.dataset(), waiting.name());
        for (int generation = 1; ; generation++) {
            FileRef file = new FileRef(waiting.dataset(), fileId, generation, waiting.name());
            if (!history.isOpen(file) && history.entry(file).isEmpty()) {
                return file;
            }
        }
    }
}
