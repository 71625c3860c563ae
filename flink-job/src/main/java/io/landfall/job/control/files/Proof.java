package io.landfall.job.control.files;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Sha256;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.RecordRanges;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.storage.PartRows;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves a sealed ledger entry: the raw copy is what was landed, its records are those that the ranges count, and every
 * one of them stands once in the parts, or was skipped. Everything is read again; nothing is taken from Flink.
 */
public final class Proof {
    private static final int BLOCK = 1 << 20;

    private final Hdfs hdfs;
    private final PartRows parts;

    public Proof(Hdfs hdfs, PartRows parts) {
        this.hdfs = hdfs;
        this.parts = parts;
    }

    /** One look that may find nothing, or what deviates. */
    private interface Look {
        void at(List<Message> deviations) throws IOException, UnreadableFileException;
    }

    /**
     * What does not hold, each with the path that it was seen at; empty if all holds.
     *
     * @throws IOException if HDFS as a whole does not answer
     */
    List<Message> deviations(LedgerEntry entry) throws IOException {
        List<Message> deviations = new ArrayList<>();
        RawCopy copy = entry.raw().orElse(new RawCopy("its raw copy", 0));
        String raw = copy.offset() > 0 ? copy.path() + " at " + copy.offset() : copy.path();
        look(deviations, entry, raw, found -> content(entry, copy, raw, found));
        String contractPath = Layout.contract(entry.file().dataset(), entry.contractSha256());
        List<RecordRange> cut = new ArrayList<>();
        look(deviations, entry, contractPath, found -> {
            DatasetContract contract = ContractReader.read(contractPath, hdfs.readExisting(contractPath));
            if (!contract.sha256().equals(entry.contractSha256())) {
                found.add(Message.of("verify.contract-hash")
                        .with("path", contractPath)
                        .with("sha256", contract.sha256()));
                return;
            }
            look(found, entry, raw, inRaw -> cut.addAll(RecordRanges.again(hdfs, copy, entry, contract)));
        });
        if (!cut.isEmpty()) {
            ranges(entry, cut, raw, deviations);
        }
        balance(entry, deviations);
        return deviations;
    }

    /** Distinguishes a file that can't be read from a file system that does not answer. */
    private void look(List<Message> deviations, LedgerEntry entry, String path, Look look) throws IOException {
        try {
            look.at(deviations);
        } catch (FileNotFoundException e) {
            deviations.add(Message.of("verify.missing").with("path", path));
        } catch (UnreadableFileException e) {
            deviations.add(Message.of("common.about").with("subject", path).with("message", e.coded()));
        } catch (IOException | RuntimeException e) {
            hdfs.exists(entry.path()); // throws if it is HDFS that is away
            deviations.add(Message.of("verify.unreadable")
                    .with("path", path)
                    .with("error", Order.shortened(String.valueOf(e.getMessage()))));
        }
    }

    private void content(LedgerEntry entry, RawCopy copy, String raw, List<Message> deviations) throws IOException {
        MessageDigest digest = Hashes.digest("SHA-256");
        long length = 0;
        try (InputStream in = hdfs.open(copy, entry.bytes())) {
            byte[] block = new byte[BLOCK];
            for (int read = in.read(block); read >= 0; read = in.read(block)) {
                digest.update(block, 0, read);
                length += read;
            }
        }
        if (length != entry.bytes()) {
            deviations.add(Message.of("verify.length")
                    .with("path", raw)
                    .with("bytes", length)
                    .with("expected", entry.bytes()));
        }
        String sha256 = Hashes.hex(digest);
        if (!sha256.equals(entry.sha256())) {
            deviations.add(Message.of("verify.hash")
                    .with("path", raw)
                    .with("sha256", sha256)
                    .with("expected", entry.sha256()));
        }
    }

    private void ranges(LedgerEntry entry, List<RecordRange> cut, String raw, List<Message> deviations)
            throws IOException {
        if (cut.size() != entry.ranges().size()) {
            deviations.add(Message.of("verify.ranges")
                    .with("path", raw)
                    .with("ranges", cut.size())
                    .with("expected", entry.ranges().size()));
        }
        for (int i = 0; i < Math.min(cut.size(), entry.ranges().size()); i++) {
            RecordRange now = cut.get(i);
            RangeResult then = entry.ranges().get(i);
            if (now.start() != then.start() || now.end() != then.end()) {
                deviations.add(Message.of("verify.range-bounds")
                        .with("path", raw)
                        .with("range", i)
                        .with("start", now.start())
                        .with("end", now.end())
                        .with("expectedStart", then.start())
                        .with("expectedEnd", then.end()));
            }
            if (now.rows() != then.rows().read()) {
                deviations.add(Message.of("verify.records")
                        .with("path", raw)
                        .with("range", i)
                        .with("records", now.rows())
                        .with("expected", then.rows().read()));
            }
        }
        Corrections corrections = corrections(entry, deviations);
        int both = Math.min(cut.size(), entry.ranges().size());
        for (int from = 0, to = 1; from < both; from = to, to++) {
            while (to < both
                    && sharesParts(entry.ranges().get(from), entry.ranges().get(to))) {
                to++;
            }
            rows(
                    entry,
                    range(cut.subList(from, to)),
                    result(entry.ranges().subList(from, to)),
                    corrections,
                    deviations);
        }
    }

    /** The corrections that the entry names, which must have their hash. */
    private Corrections corrections(LedgerEntry entry, List<Message> deviations) throws IOException {
        List<Corrections> read = new ArrayList<>();
        if (entry.corrections().isPresent()) {
            KeptCompanion kept = entry.corrections().get();
            look(deviations, entry, kept.path(), found -> {
                byte[] json = hdfs.readExisting(kept.path());
                if (!Sha256.hex(json).equals(kept.sha256())) {
                    found.add(Message.of("verify.hash")
                            .with("path", kept.path())
                            .with("sha256", Sha256.hex(json))
                            .with("expected", kept.sha256()));
                }
                read.add(Json.read(json, Corrections.class));
            });
        }
        return read.isEmpty() ? Corrections.NONE : read.get(0);
    }

    /** Ranges whose rows lie in the same parts are proved together. */
    private static boolean sharesParts(RangeResult one, RangeResult other) {
        Set<String> paths = one.parts().stream().map(Part::path).collect(Collectors.toSet());
        return other.parts().isEmpty() || other.parts().stream().map(Part::path).anyMatch(paths::contains);
    }

    private static RecordRange range(List<RecordRange> ranges) {
        RecordRange first = ranges.get(0);
        long rows = ranges.stream().mapToLong(RecordRange::rows).sum();
        long end = ranges.get(ranges.size() - 1).end();
        return new RecordRange(
                first.index(), first.entry(), first.start(), end, first.firstRow(), first.firstLine(), rows);
    }

    private static RangeResult result(List<RangeResult> results) {
        RangeResult first = results.get(0);
        RowCounts rows = RowCounts.NONE;
        Map<String, Part> parts = new LinkedHashMap<>();
        for (RangeResult result : results) {
            rows = rows.plus(result.rows());
            result.parts().forEach(part -> parts.merge(part.path(), part, Part::plus));
        }
        return new RangeResult(first.range(), first.start(), first.end(), rows, Map.of(), List.copyOf(parts.values()));
    }

    /** Every record of the range stands once in its parts, or was skipped. */
    private void rows(
            LedgerEntry entry, RecordRange range, RangeResult result, Corrections corrections, List<Message> deviations)
            throws IOException {
        BitSet seen = new BitSet();
        long curated = 0;
        long quarantined = 0;
        for (Part part : result.parts()) {
            if (part.kind() == Part.Kind.TABLE) {
                look(deviations, entry, part.path(), found -> length(part, found));
                continue;
            }
            Optional<PartRows.Held> held = part(entry, part, range, seen, deviations);
            if (held.isEmpty()) {
                return; // its rows can't be counted; the reason was reported
            }
            curated += part.kind() == Part.Kind.CURATED ? held.get().ofFile() : 0;
            quarantined += part.kind() == Part.Kind.QUARANTINE ? held.get().ofFile() : 0;
        }
        RowCounts expected = result.rows();
        if (curated != expected.stored() || quarantined != expected.quarantined()) {
            deviations.add(Message.of("verify.rows")
                    .with("path", entry.path())
                    .with("range", range.index())
                    .with("stored", curated)
                    .with("rejected", quarantined)
                    .with("expectedStored", expected.stored())
                    .with("expectedRejected", expected.quarantined()));
        }
        BitSet dropped = corrections.dropped(range.firstRow(), range.rows());
        dropped.and(seen);
        if (!dropped.isEmpty()) {
            deviations.add(Message.of("verify.dropped")
                    .with("path", entry.path())
                    .with("range", range.index())
                    .with("rows", dropped.cardinality()));
        }
        long skipped = range.rows() - seen.cardinality();
        if (skipped != expected.skipped()) {
            deviations.add(Message.of("verify.skipped")
                    .with("path", entry.path())
                    .with("range", range.index())
                    .with("rows", skipped)
                    .with("expected", expected.skipped()));
        }
    }

    private Optional<PartRows.Held> part(
            LedgerEntry entry, Part part, RecordRange range, BitSet seen, List<Message> deviations) throws IOException {
        List<PartRows.Held> read = new ArrayList<>();
        OddRows twice = new OddRows();
        OddRows foreign = new OddRows();
        look(deviations, entry, part.path(), found -> {
            length(part, found);
            PartRows.Held held = parts.read(part, entry.file(), row -> {
                long place = row - range.firstRow();
                if (place < 0 || place >= range.rows()) {
                    foreign.add(row);
                } else if (seen.get((int) place)) {
                    twice.add(row);
                } else {
                    seen.set((int) place);
                }
            });
            boolean shared = held.footer() > held.ofFile() && held.ofFile() == part.rows();
            if (!shared && held.footer() != part.rows()) {
                found.add(Message.of("verify.footer")
                        .with("path", part.path())
                        .with("rows", held.footer())
                        .with("expected", part.rows()));
            }
            if (held.ofFile() == 0) {
                found.add(Message.of("verify.no-rows")
                        .with("path", part.path())
                        .with("generation", entry.file().key()));
            }
            read.add(held);
        });
        twice.report(deviations, part, Message.of("verify.twice"));
        foreign.report(deviations, part, Message.of("verify.outside").with("range", range.index()));
        return read.stream().findFirst();
    }

    private void length(Part part, List<Message> deviations) throws IOException {
        long bytes = hdfs.length(part.path());
        if (bytes != part.bytes()) {
            deviations.add(Message.of("verify.length")
                    .with("path", part.path())
                    .with("bytes", bytes)
                    .with("expected", part.bytes()));
        }
    }

    /** Rows that should not stand where they stand: how many, and the first. */
    private static final class OddRows {
        private long first;
        private long count;

        void add(long row) {
            first = count == 0 ? row : first;
            count++;
        }

        void report(List<Message> deviations, Part part, Message what) {
            if (count > 0) {
                deviations.add(Message.of("verify.odd-rows")
                        .with("path", part.path())
                        .with("rows", count)
                        .with("how", what)
                        .with("row", first));
            }
        }
    }

    private static void balance(LedgerEntry entry, List<Message> deviations) {
        RowCounts sum = RowCounts.NONE;
        for (RangeResult range : entry.ranges()) {
            sum = sum.plus(range.rows());
        }
        if (!sum.equals(entry.rows()) || !sum.balance()) {
            deviations.add(Message.of("verify.unbalanced")
                    .with("path", entry.path())
                    .with("rows", entry.rows())
                    .with("sum", sum));
        }
    }
}
