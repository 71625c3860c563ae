package io.landfall.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.deployer.status.ReportFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxFilesTest {
    @TempDir
    private Path outbox;

    private Path write(String name) throws IOException {
        Path file = outbox.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "text");
    }

    @Test
    void listsReportsButNeitherRowsNorUnfinishedFiles() throws IOException {
        for (String name : List.of("rows/b.docx", "days/a.pdf", "days/.a.docx.part", "days/rows/a.xlsx")) {
            write(name);
        }
        assertThat(OutboxFiles.reports(outbox))
                .extracting(ReportFile::path)
                .containsExactly("days/a.pdf", "rows/b.docx");
    }

    @Test
    void leavesOutHiddenFoldersButNotAHiddenOutbox() throws IOException {
        for (String name : List.of(".out/days/March.pdf", ".out/days/.names/March", ".out/.trash/days/a.pdf")) {
            write(name);
        }
        assertThat(OutboxFiles.reports(outbox.resolve(".out")))
                .extracting(ReportFile::path)
                .containsExactly("days/March.pdf");
    }

    @Test
    void listsNothingBeforeTheOutboxExists() throws IOException {
        assertThat(OutboxFiles.reports(outbox.resolve("missing"))).isEmpty();
    }

    @Test
    void listsWhileFilesDisappear() throws Exception {
        write("days/a.pdf");
        FutureTask<Integer> service = new FutureTask<>(() -> {
            for (int i = 0; i < 2_000; i++) {
                Files.delete(write("days/." + i + ".part"));
            }
            return 0;
        });
        new Thread(service).start();
        do {
            assertThat(OutboxFiles.reports(outbox)).extracting(ReportFile::path).containsExactly("days/a.pdf");
        } while (!service.isDone());
        service.get();
    }
}
