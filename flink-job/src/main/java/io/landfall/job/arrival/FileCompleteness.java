package io.landfall.job.arrival;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.NameSpellings;
import io.landfall.format.container.ZipDirectory;
import io.landfall.format.source.RandomAccessBytes;
import io.landfall.job.arrival.ArrivalNotice.CompanionFile;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.FolderScan.Found;
import io.landfall.job.arrival.folder.FileKey;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.inspection.ChecksumFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides when a settled data file is ready: its content is complete, and its companions and checksum file have
 * arrived.
 */
final class FileCompleteness {
    private static final Duration UNREADABLE_UNTOLD = Duration.ofMinutes(1);
    private static final int MOST_COUNTED = 15;

    /** Hashing a longer file would delay the scan, and save little: such a file is copied while it settles. */
    private static final long MAX_HASHED_BYTES = 64L << 20;

    private static final int BLOCK = 64 << 10;
    private static final Message NO_SPACE = Message.of("wait.space");
    private static final Message DISK_FULL = Message.of("wait.disk");

    private final InboxScan scan;
    private final FolderRules rules;
    private final InboxMemory memory;
    private final Map<String, Found> sides;

    /**
     * Checks the files of one folder.
     *
     * @param sides companions and checksum files of the folder by name
     */
    FileCompleteness(InboxScan scan, FolderRules rules, Map<String, Found> sides) {
        this.scan = scan;
        this.rules = rules;
        this.memory = scan.memory();
        this.sides = sides;
    }

    /**
     * The companions and checksum file of a data file.
     *
     * @param checksum the checksum file, if it exists
     * @param companions existing companions, in the contract's order
     * @param missing names of missing required files
     * @param missesChecksum whether the required checksum file is one of them
     */
    private record AttachedFiles(
            Optional<Found> checksum, List<PresentCompanion> companions, List<String> missing, boolean missesChecksum) {

        List<Found> all() {
            List<Found> all = new ArrayList<>(
                    companions.stream().map(PresentCompanion::file).toList());
            checksum.ifPresent(all::add);
            return all;
        }

        /** A hash of their versions, with their number in the last four bits; 0 if there are none. */
        long version() {
            List<Found> all = all();
            long hash = 0;
            for (Found each : all) {
                hash += FileKey.mix(FileKey.version(each.entry()) ^ each.key().high());
            }
            return all.isEmpty() ? 0 : (hash << 4) | Math.min(MOST_COUNTED, all.size());
        }
    }

    private record PresentCompanion(Companion companion, Found file) {}

    /** Reports the file as settled if it is ready, otherwise why it waits. */
    void check(Found file) {
        int state = KnownFileState.state(file.known());
        if (state == KnownFileState.REPORTED) {
            checkReported(file.key(), file.entry().name());
            return;
        }
        boolean standing = state == KnownFileState.SETTLING;
        if ((standing && !scan.isSettled(rules, file)) || !memory.hasRoom()) {
            return;
        }
        if (standing && rules.space() != FolderRules.Space.ENOUGH) {
            waits(file, rules.space() == FolderRules.Space.DISK_FULL ? DISK_FULL : NO_SPACE);
            return;
        }
        AttachedFiles attached = attached(file.entry().name());
        if (standing && !scan.isSettled(file.known()) && mayGetMore(attached)) {
            return;
        }
        if (standing && !isComplete(file, attached)) {
            return;
        }
        boolean lacks = !attached.missing().isEmpty() && !(standing && isInArchive(file, attached));
        checkAttached(file, attached, lacks);
    }

    /** Whether a companion or checksum file may follow at once: it is missing, or belongs to the version before. */
    private boolean mayGetMore(AttachedFiles attached) {
        return attached.missesChecksum()
                || attached.companions().size() < rules.arrival().companions().size()
                || attached.all().stream()
                        .anyMatch(side -> KnownFileState.state(side.known()) == KnownFileState.REPORTED);
    }

    /** Reports a file before it has settled, if its checksum file proves that it is complete. */
    void checkByChecksum(Found file) {
        AttachedFiles attached = attached(file.entry().name());
        if (KnownFileState.state(memory.get(rules.dataset(), file.key())) != KnownFileState.REPORTED
                && file.entry().bytes() <= MAX_HASHED_BYTES
                && rules.space() == FolderRules.Space.ENOUGH
                && memory.hasRoom()
                && scan.mayRead()
                && !mayGetMore(attached)
                && attached.companions().stream().allMatch(companion -> scan.isSettled(rules, companion.file()))
                && matchesChecksum(file, attached)
                && isComplete(file, attached)) {
            report(file, attached);
        }
    }

    private boolean matchesChecksum(Found file, AttachedFiles attached) {
        try (SeekableByteChannel channel = scan.reading(() -> open(file))) {
            String expected = checksum(file, attached).orElse("");
            MessageDigest digest = Hashes.digest(expected.startsWith("md5:") ? "MD5" : "SHA-256");
            ByteBuffer block = ByteBuffer.allocate(BLOCK);
            while (scan.mayRead() && scan.reading(() -> channel.read(block.clear())) > 0) {
                digest.update(block.flip());
            }
            return channel.position() == file.entry().bytes()
                    && expected.substring(expected.indexOf(':') + 1).equalsIgnoreCase(Hashes.hex(digest));
        } catch (IOException e) {
            unreadable(file, e);
            return false;
        }
    }

    /**
     * Processes a reported file again if a companion or checksum file was added or changed since. Deleted ones don't
     * matter.
     */
    void checkReported(FileKey key, String name) {
        long now = attached(name).version();
        long then = memory.sides(rules.dataset(), key);
        long more = (now & MOST_COUNTED) - (then & MOST_COUNTED);
        if (more > 0 || (more == 0 && now != then)) {
            memory.put(
                    rules.dataset(),
                    key,
                    KnownFileState.seen(KnownFileState.begin(KnownFileState.COMPLETE, scan.now())));
        }
    }

    private AttachedFiles attached(String name) {
        if (CorrectionName.matches(rules.dataset(), name)) {
            return new AttachedFiles(Optional.empty(), List.of(), List.of(), false);
        }
        Optional<Found> checksum = Optional.empty();
        for (ChecksumFile.Kind kind : ChecksumFile.Kind.values()) {
            boolean asked = rules.requiredChecksum().map(kind::equals).orElse(checksum.isEmpty());
            Found found = sides.get(name + kind.suffix());
            if (asked && found != null) {
                checksum = Optional.of(found);
            }
        }
        List<PresentCompanion> companions = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        String stem = CompanionNames.dataStem(name);
        for (Companion companion : rules.arrival().companions()) {
            Found found = rules.arrival().suffixesOf(companion).stream()
                    .flatMap(suffix -> NameSpellings.of(stem + suffix).stream())
                    .filter(sides::containsKey)
                    .findFirst()
                    .map(sides::get)
                    .orElse(null);
            if (found != null) {
                companions.add(new PresentCompanion(companion, found));
            } else if (companion.required()) {
                missing.add(stem + companion.suffix());
            }
        }
        boolean missesChecksum = checksum.isEmpty() && rules.requiredChecksum().isPresent();
        if (missesChecksum) {
            missing.add(name + rules.requiredChecksum().orElseThrow().suffix());
        }
        return new AttachedFiles(checksum, companions, missing, missesChecksum);
    }

    /**
     * Whether the file's content is complete. If not, reports why it waits, or passes the file on if its waiting time
     * has expired.
     */
    private boolean isComplete(Found file, AttachedFiles attached) {
        if (!ContentCompleteness.canCheck(
                file.entry().name(), rules.shape(file.entry().name()))) {
            return true;
        }
        if (scan.isOverdue(file.known()) && KnownFileState.checks(file.known()) > 0) {
            report(file, attached);
            return false;
        }
        if (!scan.isDue(file.known()) || !scan.mayRead()) {
            return false;
        }
        memory.put(rules.dataset(), file.key(), KnownFileState.checkedAgain(file.known()));
        try {
            Optional<Message> problem = scan.reading(() -> contradiction(file));
            problem.ifPresent(reason -> waits(file, Message.of("wait.rest").with("reason", reason)));
            return problem.isEmpty();
        } catch (NoSuchFileException e) {
            return false; // the next scan will not find it
        } catch (IOException e) {
            unreadable(file, e);
            return false;
        }
    }

    private Optional<Message> contradiction(Found file) throws IOException {
        try (SeekableByteChannel channel = open(file)) {
            if (channel.size() != file.entry().bytes()) {
                return Optional.of(Message.of("incomplete.growing"));
            }
            return ContentCompleteness.missingPart(
                    channel, file.entry().name(), rules.shape(file.entry().name()));
        }
    }

    private SeekableByteChannel open(Found file) throws IOException {
        return scan.inbox().open(rules.folder() + "/" + file.path());
    }

    private void unreadable(Found file, IOException why) {
        scan.unread();
        long stood = scan.now() - KnownFileState.since(file.known());
        if (stood >= UNREADABLE_UNTOLD.toMillis()) {
            waits(file, Message.of("wait.unreadable").with("error", InboxScan.why(why)));
        }
    }

    /** Called when the content is complete: checks that companions and checksum file exist and have settled. */
    private void checkAttached(Found file, AttachedFiles attached, boolean lacks) {
        Optional<Found> moving = attached.all().stream()
                .filter(each -> !scan.isSettled(rules, each))
                .findFirst();
        if (!lacks && moving.isEmpty()) {
            report(file, attached);
            return;
        }
        long waited = scan.now() - completeSince(file);
        if (lacks && waited < waitFor(attached).toMillis()) {
            waits(file, Message.of("wait.companions").with("files", attached.missing()));
        } else if (moving.isEmpty()) {
            report(file, attached);
        } else if (waited >= rules.arrival().companionWait().toMillis()) {
            waits(
                    file,
                    Message.of("wait.changing")
                            .with("file", moving.get().entry().name()));
        }
    }

    /** Since when the content is known to be complete. Stores the current time on the first call. */
    private long completeSince(Found file) {
        if (KnownFileState.state(file.known()) == KnownFileState.COMPLETE) {
            return KnownFileState.since(file.known());
        }
        long now = scan.now();
        long reason = KnownFileState.reason(memory.get(rules.dataset(), file.key()));
        long whole = KnownFileState.seen(KnownFileState.begin(KnownFileState.COMPLETE, now));
        memory.put(rules.dataset(), file.key(), KnownFileState.withReason(whole, (int) reason));
        return now;
    }

    private Duration waitFor(AttachedFiles attached) {
        return attached.missesChecksum() ? scan.limit() : rules.arrival().companionWait();
    }

    /** Whether a zip contains the missing companions. Checked once, when the zip is complete. */
    private boolean isInArchive(Found file, AttachedFiles attached) {
        if (attached.missesChecksum() || !FolderRules.isArchive(file.entry().name())) {
            return false;
        }
        try {
            List<String> names = scan.reading(() -> {
                try (SeekableByteChannel channel = open(file)) {
                    return ZipDirectory.names(channel);
                }
            });
            return rules.arrival().companions().stream()
                    .filter(Companion::required)
                    .map(rules.arrival()::suffixesOf)
                    .allMatch(suffixes ->
                            names.stream().anyMatch(name -> suffixes.stream().anyMatch(name::endsWith)));
        } catch (IOException e) {
            scan.unread();
            return false;
        }
    }

    private void waits(Found file, Message reason) {
        scan.waiting(rules.dataset(), file.key(), file.path(), file.entry(), reason);
    }

    private void report(Found file, AttachedFiles attached) {
        Optional<String> checksum;
        try {
            checksum = checksum(file, attached);
        } catch (IOException e) {
            if (!scan.isOverdue(file.known())) {
                unreadable(file, e);
                return;
            }
            checksum = Optional.of(
                    "sha256:" + attached.checksum().orElseThrow().entry().name() + " can't be read");
        }
        List<CompanionFile> companions = attached.companions().stream()
                .map(here -> new CompanionFile(
                        here.companion().name(),
                        here.file().path(),
                        here.file().entry().bytes(),
                        InboxScan.modified(here.file().entry())))
                .toList();
        memory.report(
                rules.dataset(),
                file.key(),
                KnownFileState.REPORTED,
                attached.version(),
                new SettledFile(
                        rules.dataset(),
                        rules.contract(),
                        file.path(),
                        file.entry().bytes(),
                        InboxScan.modified(file.entry()),
                        scan.instant(),
                        checksum,
                        companions));
        attached.all()
                .forEach(side -> memory.put(
                        rules.dataset(),
                        side.key(),
                        KnownFileState.withState(memory.get(rules.dataset(), side.key()), KnownFileState.REPORTED)));
    }

    private Optional<String> checksum(Found file, AttachedFiles attached) throws IOException {
        if (attached.checksum().isEmpty()) {
            return Optional.empty();
        }
        Found side = attached.checksum().get();
        ChecksumFile.Kind kind = ChecksumFile.Kind.of(side.entry().name()).orElseThrow();
        byte[] content = scan.reading(() -> {
            try (SeekableByteChannel channel = open(side)) {
                return new RandomAccessBytes(channel).first(ChecksumFile.MAX_BYTES);
            }
        });
        return Optional.of(ChecksumFile.read(kind, content, file.entry().name()));
    }
}
