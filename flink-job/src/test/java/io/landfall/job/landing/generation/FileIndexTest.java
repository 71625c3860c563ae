package io.landfall.job.landing.generation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.text.Sha256;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileIndexTest {
    private static final int FILES = 50;

    @TempDir
    private Path folder;

    private Hdfs files;

    @BeforeEach
    void connects() throws IOException {
        files = Hdfs.connect(Hdfs.scratchRoot(folder));
    }

    private static UnitRef unit(int number) {
        return new UnitRef("days", "u%016x".formatted(number));
    }

    private static String fileId(int unit, int file) {
        return FileRef.idOf("days", unit + "/" + file);
    }

    private static String sha256(int unit, int file) {
        return Sha256.hex(new byte[] {(byte) unit, (byte) (unit >> 8), (byte) file});
    }

    /** Writes the ledger of a unit, as the job does. */
    private List<LedgerEntry> seal(int unit) throws IOException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (int file = 0; file < FILES; file++) {
            FileRef ref = new FileRef("days", fileId(unit, file), 1, unit + "/" + file);
            entries.add(LedgerEntry.of(unit(unit), ref)
                    .content(Optional.empty(), sha256(unit, file))
                    .build());
        }
        files.write(Layout.ledger(unit(unit)), Ledger.lines(entries));
        return entries;
    }

    private void assertFindsAll(FileIndex index, int units) throws IOException {
        Set<String> all = new HashSet<>();
        for (int unit = 0; unit < units; unit += 5) {
            for (int file = 0; file < FILES; file += 17) {
                assertThat(index.find(files, Set.of(fileId(unit, file), sha256(unit, file))))
                        .hasSize(2)
                        .allSatisfy((hash, found) -> assertThat(found).hasSize(1));
                assertThat(index.find(files, Set.of(fileId(unit, file))))
                        .containsEntry(fileId(unit, file), List.of(unit(unit)));
                all.add(fileId(unit, file));
            }
        }
        assertThat(index.find(files, all)).hasSameSizeAs(all);
        assertThat(index.find(files, Set.of(FileRef.idOf("days", "unknown")))).isEmpty();
    }

    @Test
    void findsFilesAndContentsInMemoryAndInSegmentsOfAnySize() throws IOException {
        FileIndex index = new FileIndex("days", 10 * FILES, 100 * FILES);
        for (int unit = 0; unit < 60; unit++) {
            index.add(files, unit(unit), seal(unit));
        }
        index.refresh(files);

        assertFindsAll(index, 60);
        try (Stream<Path> segments = Files.list(folder.resolve(Layout.index("days")))) {
            assertThat(segments.filter(path -> path.toString().endsWith(".idx")).count())
                    .isBetween(2L, 8L);
        }
    }

    @Test
    void anotherProcessFindsTheSameFromWhatLiesOnHdfs() throws IOException {
        FileIndex first = new FileIndex("days", 4 * FILES, 1_000 * FILES);
        FileIndex other = new FileIndex("days", 4 * FILES, 1_000 * FILES);
        for (int unit = 0; unit < 12; unit++) {
            first.add(files, unit(unit), seal(unit));
            other.refresh(files);
            other.find(files, Set.of(fileId(unit, 0)));
        }

        assertFindsAll(first, 12);
        assertFindsAll(other, 12);
        FileIndex restarted = new FileIndex("days");
        restarted.refresh(files);
        assertFindsAll(restarted, 12);
    }

    @Test
    void forgetsAUnitWhoseLedgerWasRemoved() throws IOException {
        FileIndex index = new FileIndex("days", FILES, 1_000 * FILES);
        index.add(files, unit(1), seal(1));
        index.add(files, unit(2), seal(2));
        index.refresh(files);
        Path ledgers = folder.resolve(Layout.ledgerOfMany("days"));
        Files.delete(ledgers.resolve(unit(1).id() + ".jsonl"));
        Files.setLastModifiedTime(ledgers, FileTime.from(Instant.EPOCH.plusSeconds(7)));

        index.refresh(files);

        assertThat(index.find(files, Set.of(fileId(1, 3)))).isEmpty();
        assertThat(index.find(files, Set.of(fileId(2, 3)))).hasSize(1);
    }
}
