package io.landfall.history.comparison;

import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.rows.cell.CorrectedRow;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.cell.MatchCorrections;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.Recent;
import io.landfall.totals.changes.CorrectedCells;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the corrections of versions with other versions, by their raw copies. */
final class StoredCorrections {
    private static final Logger LOG = LoggerFactory.getLogger(StoredCorrections.class);
    private static final int BYTES_PER_ROW = 2_000;

    private final Hdfs hdfs;
    private final RelationRules rules;
    private final PinnedContracts contracts;
    private final Map<FileRef, LedgerEntry> arriving = new HashMap<>();
    private final Recent<List<Version.Stored>, List<CorrectedRow>> known;

    StoredCorrections(Hdfs hdfs, RelationRules rules, long memory) {
        this.hdfs = hdfs;
        this.rules = rules;
        this.contracts = new PinnedContracts(hdfs);
        this.known = new Recent<>(memory);
    }

    void arriving(LedgerEntry entry) {
        arriving.put(entry.file(), entry);
    }

    void sealed() {
        arriving.clear();
    }

    /** Empty if a copy is lost or has expired. */
    Optional<List<CorrectedRow>> of(Version corrected, Version other) throws IOException {
        List<Version.Stored> pair = List.of(corrected.stored(), other.stored());
        Optional<List<CorrectedRow>> before = known.get(pair);
        if (before.isPresent()) {
            return before;
        }
        try {
            LedgerEntry entry = entry(corrected);
            List<CorrectedRow> rows = CorrectedCells.in(entry) == 0
                    ? List.of()
                    : new MatchCorrections(
                                    corrected,
                                    FileRecords.of(hdfs, contracts, entry),
                                    FileRecords.of(hdfs, contracts, entry(other)),
                                    rules.key())
                            .find();
            known.put(pair, rows, (long) BYTES_PER_ROW * rows.size());
            return Optional.of(rows);
        } catch (FileNotFoundException
                | BlockMissingException
                | UnreadableFileException
                | UncheckedIOException
                | InvalidContractException e) {
            LOG.warn("the corrections of {} can't be compared with {}: {}", corrected.id(), other.id(), e.toString());
            return Optional.empty();
        }
    }

    /** The notes of a version's entry; none if that is lost. */
    List<Message> notes(Version version) throws IOException {
        try {
            return entry(version).codedNotes();
        } catch (FileNotFoundException | BlockMissingException | UncheckedIOException e) {
            LOG.warn("the notes of {} can't be read: {}", version.id(), e.toString());
            return List.of();
        }
    }

    private LedgerEntry entry(Version version) throws IOException {
        FileRef file = version.stored().file();
        LedgerEntry fresh = arriving.get(file);
        UnitRef unit = new UnitRef(file.dataset(), version.stored().unit());
        return fresh != null
                ? fresh
                : hdfs.ledger().entries(unit).orElse(List.of()).stream()
                        .filter(entry -> entry.file().key().equals(file.key()))
                        .findFirst()
                        .orElseThrow(() -> hdfs.notFound(Layout.ledger(unit)));
    }
}
