package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Version;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import io.landfall.reading.date.Arrival;
import io.landfall.reading.date.DatedFile;
import io.landfall.reading.date.DatedFile.Content;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.date.SenderCheck;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a unit, of other open units, and those that count. They are listed once, when the date or sender of a file is in doubt. */
final class Neighbours {
    private static final Content UNKNOWN = new Content(Optional.empty(), Map.of());

    final SenderCheck senders;
    private final Hdfs hdfs;
    private final ClaimedNeighbours claimed;
    private final Claim claim;
    private final DatasetContract contract;
    private final List<CopiedFile> unit;
    private @Nullable List<DatedFile> files;

    Neighbours(Hdfs hdfs, ClaimedNeighbours claimed, Claim claim, DatasetContract contract, List<CopiedFile> unit) {
        this.hdfs = hdfs;
        this.claimed = claimed;
        this.claim = claim;
        this.contract = contract;
        this.unit = unit;
        this.senders = new SenderCheck(contract);
    }

    /** Its neighbours throw an {@link UncheckedIOException} if HDFS fails. */
    Arrival of(CopiedFile file) {
        return new Arrival(
                file.file().name(),
                sender(contract, file),
                file.sha256(),
                file.claimed().modified(),
                this::files);
    }

    private static String sender(DatasetContract contract, CopiedFile file) {
        return file.sender().map(contract.senders()::idOf).orElse("");
    }

    static DatedFile dated(DatasetContract contract, CopiedFile file) {
        String path = file.file().name();
        Content content = file.inspection()
                .map(found -> new Content(found.layout(), found.parameters()))
                .orElse(UNKNOWN);
        return new DatedFile(
                contract,
                path,
                sender(contract, file),
                file.isCopied() ? file.sha256() : path,
                FileDates.unasked(contract, path, content),
                () -> content);
    }

    private synchronized List<DatedFile> files() {
        if (files == null) {
            try {
                files = list();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return files;
    }

    /** The queue comes before the state: a file counts before it leaves the queue. */
    private List<DatedFile> list() throws IOException {
        Map<String, DatedFile> arriving = new LinkedHashMap<>();
        unit.forEach(file -> arriving.put(file.file().name(), dated(contract, file)));
        claimed.beside(claim, contract).forEach(file -> arriving.putIfAbsent(file.path(), file));
        List<DatedFile> all = new ArrayList<>(arriving.values());
        Commits.of(hdfs).read(contract.dataset(), state -> List.copyOf(state.counting())).stream()
                .filter(version -> !arriving.containsKey(version.name()))
                .map(this::stored)
                .forEach(all::add);
        return all;
    }

    private DatedFile stored(Version version) {
        return new DatedFile(
                contract,
                version.name(),
                version.sender(),
                version.stored().sha256(),
                version.facts().date(),
                () -> content(version));
    }

    private Content content(Version version) {
        try {
            return new FileHistory(hdfs)
                    .entry(version.stored().file())
                    .map(entry -> new Content(entry.layout(), entry.parameters()))
                    .orElse(UNKNOWN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
