package io.landfall.job.landing.unit;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.reading.TableLayout;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/** Removes what landing kept of a closed generation. Done again, it does nothing new. */
public final class EraseCopies {
    private static final int BLOCK = 1 << 16;

    private final Hdfs hdfs;

    public EraseCopies(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** Removes the untouched copy, what came with it, and what the manifest says of its content. */
    public void erase(LedgerEntry entry) throws IOException {
        UnitRef unit = new UnitRef(entry.file().dataset(), entry.unit());
        LocalDate date = LocalDate.ofInstant(entry.modified(), ZoneOffset.UTC);
        Optional<KeptCompanion> corrections = entry.corrections();
        if (corrections.isPresent()) {
            hdfs.delete(corrections.get().path());
            hdfs.delete(RawCopy.single(folder(corrections.get().path())).path()); // the table that they came in
        }
        // A duplicate that was read has a copy of its own.
        boolean isHolder = entry.status() != Status.DUPLICATE || entry.timings().containsKey(LedgerEntry.LANDED);
        // Releases up to 1.1 kept the name of a file under its hashes.
        for (String hash : List.of(
                entry.sha256(), entry.layout().map(TableLayout::rowDigest).orElse(""))) {
            hdfs.delete(Layout.content(entry.file().dataset(), hash));
        }
        if (!unit.isOfMany()) {
            hdfs.deleteFolder(Layout.raw(unit, date));
            return;
        }
        if (isHolder && entry.raw().isPresent()) {
            blank(entry.raw().get(), entry.bytes());
        }
        String manifest = Layout.manifest(unit, date);
        Optional<Manifest> landed = hdfs.read(manifest).map(Manifest::read);
        if (landed.isPresent()) {
            hdfs.write(manifest, landed.get().erased(entry.file()).bytes());
        }
    }

    private static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    /** Other files of the tar keep their places. */
    private void blank(RawCopy copy, long length) throws IOException {
        if (!hdfs.exists(copy.path())) {
            return;
        }
        String temporary = hdfs.temporary(copy.path());
        try (InputStream in = hdfs.open(copy.path());
                OutputStream out = hdfs.create(temporary)) {
            transfer(in, out, copy.offset());
            in.skipNBytes(length);
            byte[] zeros = new byte[BLOCK];
            for (long left = length; left > 0; left -= BLOCK) {
                out.write(zeros, 0, (int) Math.min(left, BLOCK));
            }
            in.transferTo(out);
        }
        hdfs.publish(temporary, copy.path());
    }

    private static void transfer(InputStream in, OutputStream out, long length) throws IOException {
        byte[] block = new byte[BLOCK];
        for (long left = length; left > 0; ) {
            int read = in.readNBytes(block, 0, (int) Math.min(left, BLOCK));
            out.write(block, 0, read);
            left = read == 0 ? 0 : left - read;
        }
    }
}
