package io.landfall.chaos.load;

import io.landfall.chaos.files.PlannedFile;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files of a run: puts them into the inbox, and counts how many are closed. */
public final class FileLoad {
    private final Path inbox;
    private final Ledger ledger;
    private final Answers answers;
    private int dropped;

    public FileLoad(ChaosSystem system) {
        this.answers = new Answers(system);
        this.inbox = system.inbox();
        this.ledger = new Ledger(new ReadOnce(new WebHdfsFiles(system.system().webHdfs()), new HashMap<>()));
    }

    /** Each at once, as one that was renamed when it was whole. */
    public void drop(List<PlannedFile> files) throws IOException {
        for (PlannedFile file : files) {
            Path folder = inbox.resolve(file.dataset());
            Path part = folder.resolve("." + file.name() + ".part");
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(part))) {
                file.write(out);
            }
            Files.move(part, folder.resolve(file.name()), StandardCopyOption.ATOMIC_MOVE);
            dropped++;
        }
    }

    /** How many were dropped. */
    public int dropped() {
        return dropped;
    }

    /** How many are closed. Those that wait for an answer are not, and get it now. */
    public int sealed() throws IOException, InterruptedException {
        int entries = 0;
        for (String dataset : PlannedFile.datasets()) {
            for (LedgerEntry entry : ledger.newest(dataset)) {
                entry.question().ifPresent(question -> answers.give(entry.file(), question));
                entries += entry.question().isEmpty() ? 1 : 0;
            }
        }
        return entries;
    }

    /** Only an erasure changes a unit's entries, and no run erases. Reading them all for each count would slow the system that is being timed. */
    private record ReadOnce(LedgerFiles files, Map<String, byte[]> known) implements LedgerFiles {
        @Override
        public List<String> names(String folder) throws IOException {
            return files.names(folder);
        }

        @Override
        public Optional<byte[]> read(String path) throws IOException {
            if (!known.containsKey(path)) {
                files.read(path).ifPresent(bytes -> known.put(path, bytes));
            }
            return Optional.ofNullable(known.get(path));
        }
    }
}
