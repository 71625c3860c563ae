package io.landfall.cli.demo;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the samples into the inbox as a person would: whole files, each under its own name. */
public final class DemoFiles {
    private final Path samples;
    private final Path inbox;

    /**
     * Copies between two folders.
     *
     * @param samples one folder a dataset
     * @param inbox one folder a dataset
     */
    public DemoFiles(Path samples, Path inbox) {
        this.samples = samples;
        this.inbox = inbox;
    }

    /**
     * Copies the samples that are not in the inbox yet.
     *
     * @param contracts the datasets; others get no samples
     * @param ledger the newest entry of every file that was processed before
     */
    public List<DemoFile> put(List<DatasetContract> contracts, List<? extends FileOutcome> ledger) throws IOException {
        List<DemoFile> files = new ArrayList<>();
        for (DatasetContract contract : contracts) {
            Path folder = samples.resolve(contract.dataset());
            for (Path sample : FolderTree.children(folder).stream()
                    .filter(Files::isRegularFile)
                    .toList()) {
                files.add(put(contract, sample, ledger));
            }
        }
        return files;
    }

    private DemoFile put(DatasetContract contract, Path sample, List<? extends FileOutcome> ledger) throws IOException {
        String name = sample.getFileName().toString();
        String fileId = FileRef.idOf(contract.dataset(), name);
        Optional<? extends FileOutcome> before = ledger.stream()
                .filter(entry -> entry.file().fileId().equals(fileId))
                .findFirst();
        int generation = before.map(entry -> entry.file().generation()).orElse(0);
        boolean known = before.isPresent() && before.get().sha256().equals(Sha256.hex(Files.readAllBytes(sample)));
        copy(sample, inbox.resolve(contract.dataset()).resolve(name));
        return new DemoFile(
                contract.dataset(),
                fileId,
                name,
                known ? generation : generation + 1,
                contract.report().map(report -> report.when().onSeal()).orElse(false));
    }

    static void copy(Path sample, Path target) throws IOException {
        if (Files.exists(target) && Files.mismatch(sample, target) < 0) {
            return;
        }
        Files.createDirectories(target.getParent());
        Path temporary = target.resolveSibling("." + target.getFileName() + ".part");
        Files.copy(sample, temporary, StandardCopyOption.REPLACE_EXISTING);
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    }
}
