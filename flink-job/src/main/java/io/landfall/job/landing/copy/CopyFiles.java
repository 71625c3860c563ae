package io.landfall.job.landing.copy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Sha256;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claim.Reprocess;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.job.landing.copy.InboxReader.MountException;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.HdfsOutput;
import io.landfall.rows.inspection.ScanInPassing;
import io.landfall.rows.inspection.Witness;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Reads the files of a claim and keeps their untouched copies. One file streams to a file of its own; many small ones are
 * read into memory and kept in one tar; a file that is processed again has a copy already. Only this class knows the
 * difference.
 */
public final class CopyFiles {
    private static final long MAX_PREVIEW_BYTES = 1 << 20;
    static final Message CHANGED = Message.of("file.changed");

    /** The mount takes its time for each file, whatever its size. */
    private static final int FILES_AT_ONCE = 4;

    private final Hdfs hdfs;
    private final long rangeBytes;
    private final Inputs inputs;
    private final CopyFile copy;
    private final FileHistory history;
    private final ThreadPoolExecutor readers;

    public CopyFiles(Hdfs hdfs, Inputs inputs, CopyFile copy, long rangeBytes) {
        this.hdfs = hdfs;
        this.rangeBytes = rangeBytes;
        this.inputs = inputs;
        this.copy = copy;
        this.history = new FileHistory(hdfs);
        this.readers = new ThreadPoolExecutor(
                FILES_AT_ONCE,
                FILES_AT_ONCE,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Daemons.named("read small files"));
        readers.allowCoreThreadTimeOut(true); // nothing closes this: threads without work end by themselves
    }

    /**
     * Reads the files of a claim.
     *
     * @param folder where their copies go
     * @throws IOException if HDFS fails; nothing is known of the files then
     */
    public RawCopies copy(Claim claim, DatasetContract contract, String folder, OpenProofs proofs) throws IOException {
        if (claim.reprocess().isPresent()) {
            return again(claim.files().get(0), claim.reprocess().get());
        }
        return claim.unit().isOfMany()
                ? together(claim, contract, folder, proofs)
                : alone(claim, contract, folder, proofs);
    }

    private record Seen(ScanInPassing scan, KeptBytes kept) implements Witness {
        @Override
        public void see(byte[] block, int length) {
            scan.see(block, length);
            kept.see(block, length);
        }
    }

    private RawCopies alone(Claim claim, DatasetContract contract, String folder, OpenProofs proofs)
            throws IOException {
        ClaimedFile file = claim.files().get(0);
        RawCopy place = RawCopy.single(folder);
        boolean md5 = file.checksum().filter(sum -> sum.startsWith("md5:")).isPresent();
        KeptBytes kept = proofs.room(file);
        Optional<CopyFile.Copy<Seen>> made;
        try {
            Optional<EarlyCopy> early =
                    md5 ? Optional.empty() : EarlyCopy.take(hdfs, inputs, claim.contract(), input(file), kept);
            if (early.isPresent()) {
                proofs.keep(file.file(), kept);
                return adopt(early.get(), claim, folder);
            }
            made = copy.copy(
                    input(file),
                    md5,
                    place.path(),
                    () -> new Seen(
                            new ScanInPassing(contract, rangeBytes, file.bytes(), claim.answersFor(file)),
                            kept.restart()));
        } catch (InaccessibleException e) {
            return nothing(CopiedFile.refused(file, e.reason(), e.coded()));
        }
        if (made.isEmpty()) {
            return nothing(CopiedFile.refused(file, "changed", CHANGED));
        }
        CopyFile.Copy<Seen> copied = made.get();
        proofs.keep(file.file(), kept);
        return unnamed(
                seen(file, copied.sha256(), copied.md5(), copied.witness().scan()), copied.temporary(), folder);
    }

    private RawCopies adopt(EarlyCopy early, Claim claim, String folder) throws IOException {
        ClaimedFile file = claim.files().get(0);
        String temporary = hdfs.temporary(RawCopy.single(folder).path());
        hdfs.move(early.path(), temporary);
        Optional<Inspection> inspection =
                early.inspection().filter(any -> early.answers().equals(claim.answersFor(file)));
        return unnamed(
                new CopiedFile(
                        file,
                        early.sha256(),
                        Optional.empty(),
                        inspection,
                        Optional.empty(),
                        List.of(),
                        Optional.empty()),
                temporary,
                folder);
    }

    /** A copy that gets its name if it is kept. */
    private RawCopies unnamed(CopiedFile file, String temporary, String folder) {
        RawCopy place = RawCopy.single(folder);
        RawCopies.Keeper keeper = kept -> {
            if (kept.isEmpty()) {
                hdfs.delete(temporary);
                return Map.of();
            }
            hdfs.publish(temporary, place.path());
            return Map.of(file.file().key(), place);
        };
        return new RawCopies(List.of(file), Optional.of(new RawCopy(temporary, 0)), keeper);
    }

    private static RawCopies nothing(CopiedFile file) {
        return new RawCopies(List.of(file), Optional.empty(), kept -> Map.of());
    }

    private static CopiedFile seen(ClaimedFile file, String sha256, Optional<String> md5, ScanInPassing scan) {
        try {
            return new CopiedFile(file, sha256, md5, scan.finish(), Optional.empty(), List.of(), Optional.empty());
        } catch (UnreadableFileException e) {
            return new CopiedFile(
                    file,
                    sha256,
                    md5,
                    Optional.empty(),
                    Optional.of(e.failure("landing")),
                    List.of(),
                    Optional.empty());
        }
    }

    /** A small file that was read into memory. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record SmallFile(CopiedFile copied, byte[] content) {}

    private RawCopies together(Claim claim, DatasetContract contract, String folder, OpenProofs proofs)
            throws IOException {
        List<SmallFile> read = readAll(claim, contract, proofs);
        RawCopies.Keeper keeper = kept -> keep(
                folder,
                read.stream()
                        .filter(file -> kept.contains(file.copied().file().key()))
                        .toList());
        return new RawCopies(read.stream().map(SmallFile::copied).toList(), Optional.empty(), keeper);
    }

    private Map<String, RawCopy> keep(String folder, List<SmallFile> files) throws IOException {
        TarOfCopies tar = new TarOfCopies(files.stream()
                .map(file -> new TarOfCopies.Copy(
                        file.copied().file().key(),
                        file.copied().file().name(),
                        file.copied().claimed().modified(),
                        file.copied().sha256(),
                        file.content()))
                .toList());
        String path = folder + "/" + tar.fileName();
        String temporary = hdfs.temporary(path);
        try (HdfsOutput out = hdfs.create(temporary)) {
            tar.write(out);
            out.hsync();
        }
        hdfs.publish(temporary, path);
        Map<String, RawCopy> copies = new HashMap<>();
        for (int i = 0; i < files.size(); i++) {
            copies.put(
                    files.get(i).copied().file().key(),
                    new RawCopy(path, tar.offsets().get(i)));
        }
        return copies;
    }

    private List<SmallFile> readAll(Claim claim, DatasetContract contract, OpenProofs proofs) throws IOException {
        List<Future<SmallFile>> reading = new ArrayList<>();
        FindSender senders = new FindSender(hdfs, claim, contract, rangeBytes, proofs);
        for (ClaimedFile file : claim.files()) {
            reading.add(readers.submit(() -> read(file, senders)));
        }
        List<SmallFile> read = new ArrayList<>();
        try {
            for (Future<SmallFile> each : reading) {
                read.add(each.get());
            }
            return read;
        } catch (ExecutionException e) {
            throw new IOException("reading the files of unit " + claim.unit().id() + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the job ended while small files were read", e);
        } finally {
            reading.forEach(each -> each.cancel(true));
        }
    }

    /** The files of a claim as landing will find them; nothing is kept. A large file is not read, and has no hash. */
    public List<CopiedFile> preview(Claim claim, DatasetContract contract) throws IOException {
        FindSender senders = new FindSender(hdfs, claim, contract, rangeBytes);
        List<CopiedFile> files = new ArrayList<>();
        for (ClaimedFile file : claim.files()) {
            files.add(
                    file.bytes() <= MAX_PREVIEW_BYTES
                            ? read(file, senders).copied()
                            : new CopiedFile(
                                            file,
                                            "",
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            List.of(),
                                            Optional.empty())
                                    .from(contract.senders().ofPath(file.file().name())));
        }
        return files;
    }

    private SmallFile read(ClaimedFile file, FindSender senders) throws IOException {
        byte[] nothing = new byte[0];
        Optional<byte[]> content;
        try {
            content = inputs.patiently(input(file), () -> once(inputs.onThisHost(input(file))));
        } catch (InaccessibleException e) {
            return new SmallFile(CopiedFile.refused(file, e.reason(), e.coded()), nothing);
        }
        if (content.isEmpty()) {
            return new SmallFile(CopiedFile.refused(file, "changed", CHANGED), nothing);
        }
        return new SmallFile(inspected(file, senders, content.get()), content.get());
    }

    private static Input input(ClaimedFile file) {
        return new Input(file.file().dataset(), file.file().name(), file.bytes(), file.modified());
    }

    private Optional<byte[]> once(Input input) throws IOException, InaccessibleException {
        byte[] content = new byte[Math.toIntExact(input.bytes())];
        boolean complete;
        try (InputStream in = inputs.open(input)) {
            complete = in.readNBytes(content, 0, content.length) == content.length && in.read() < 0;
        } catch (NoSuchFileException | AccessDeniedException | MountException e) {
            throw e;
        } catch (IOException e) {
            throw new MountException(e);
        }
        boolean same = complete && inputs.isUnchanged(input);
        return same ? Optional.of(content) : Optional.empty();
    }

    private static CopiedFile inspected(ClaimedFile file, FindSender senders, byte[] content) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        Hashes.update(digest, content, content.length);
        String sha256 = Hashes.hex(digest);

        Original original = new BytesOriginal(content);
        return senders.read(
                new CopiedFile(
                        file,
                        sha256,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty()),
                original);
    }

    /** The copy that an earlier generation left. */
    private RawCopies again(ClaimedFile file, Reprocess reprocess) throws IOException {
        Optional<LedgerEntry> earlier = history.entry(reprocess.source(file.file()));
        Optional<RawCopy> raw = earlier.flatMap(LedgerEntry::raw);
        if (raw.isEmpty()) {
            return nothing(CopiedFile.refused(
                    file,
                    "missing-on-hdfs",
                    Message.of("file.entry-removed").with("generation", reprocess.generation())));
        }
        List<KeptCompanion> companions = Stream.concat(
                        earlier.get().companions().stream()
                                .filter(companion -> !companion.path().isEmpty()
                                        && !companion.name().equals(KeptCompanion.CORRECTIONS)),
                        reprocess.corrections().stream())
                .toList();
        String known = earlier.get().sha256();
        try {
            String sha256 = known.isEmpty() ? Sha256.hexOf(hdfs.open(raw.get(), file.bytes())) : known;
            CopiedFile copied = new CopiedFile(
                    file,
                    sha256,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    companions,
                    earlier.get().sender());
            return new RawCopies(
                    List.of(copied), raw, kept -> Map.of(file.file().key(), raw.get()));
        } catch (IOException e) {
            return new RawCopies(
                    List.of(CopiedFile.failed(file, known, LostFile.ofReprocess(raw.get(), e))),
                    raw,
                    kept -> Map.of(file.file().key(), raw.get()));
        }
    }
}
