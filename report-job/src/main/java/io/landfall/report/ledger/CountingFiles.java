package io.landfall.report.ledger;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.ArrivedFile;
import io.landfall.report.form.ReportRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** The files whose rows count, by the ledger on HDFS. */
public final class CountingFiles {
    private final Ledger ledger;

    /** Reads below a root, such as {@code hdfs://host:port/landfall}. */
    public CountingFiles(FileSystem fileSystem, Path root) {
        this.ledger = new Ledger(new HadoopFiles(fileSystem, root));
    }

    /**
     * The files of a dataset whose rows count, in the order of their names: the newest sealed entry of each, unless it was
     * withdrawn or has expired.
     *
     * @throws ReportRefusedException if an entry is damaged
     */
    public List<LedgerEntry> of(String dataset) throws IOException {
        try {
            List<LedgerEntry> sorted = new ArrayList<>(ledger.counting(dataset));
            sorted.sort(Comparator.comparing(
                    LedgerEntry::file, Comparator.comparing(FileRef::name).thenComparing(FileRef::fileId)));
            return List.copyOf(sorted);
        } catch (UncheckedIOException e) {
            throw damaged(e);
        }
    }

    /** The entries of {@link #of(String)}, and those of files that failed or came twice. */
    public List<LedgerEntry> all(String dataset) throws IOException {
        List<LedgerEntry> all = new ArrayList<>(of(dataset));
        ledger.newest(dataset).stream()
                .filter(entry ->
                        entry.status() == LedgerEntry.Status.FAILED || entry.status() == LedgerEntry.Status.DUPLICATE)
                .sorted(Comparator.comparing(entry -> entry.file().name()))
                .forEach(all::add);
        return List.copyOf(all);
    }

    /** The newest sealed entry of one file, if it has any. */
    public Optional<LedgerEntry> of(String dataset, String fileId) throws IOException {
        try {
            return ledger.counting(dataset, fileId);
        } catch (UncheckedIOException e) {
            throw damaged(e);
        }
    }

    /** When the files of these entries arrived, with their older generations. */
    public List<ArrivedFile> arrivals(List<LedgerEntry> sealed) throws IOException {
        List<ArrivedFile> arrivals = new ArrayList<>();
        for (LedgerEntry entry : sealed) {
            arrivals.add(arrival(entry));
            FileRef file = entry.file();
            for (int older = 1; older < file.generation(); older++) {
                UnitRef unit = new UnitRef(file.dataset(), file.fileId() + "-g" + older);
                List<LedgerEntry> before = ledger.entries(unit).orElse(List.of());
                before.stream()
                        .filter(one -> one.status() == LedgerEntry.Status.SEALED)
                        .map(CountingFiles::arrival)
                        .forEach(arrivals::add);
                if (before.isEmpty()) { // it came with many others; that it came in time does it no harm
                    arrivals.add(new ArrivedFile(file.name(), Instant.EPOCH));
                }
            }
        }
        return arrivals;
    }

    private static ArrivedFile arrival(LedgerEntry entry) {
        return new ArrivedFile(
                entry.file().name(), entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.sealedAt()));
    }

    /** The generation that withdrew a file, if it is withdrawn. */
    public Optional<Integer> withdrawnBy(String dataset, String fileId) throws IOException {
        return ledger.newest(dataset, fileId)
                .filter(entry -> entry.status() == LedgerEntry.Status.WITHDRAWN)
                .map(entry -> entry.file().generation());
    }

    private static ReportRefusedException damaged(UncheckedIOException e) {
        return new ReportRefusedException(Message.of("report.ledger-damaged").with("error", e.getMessage()), e);
    }
}
