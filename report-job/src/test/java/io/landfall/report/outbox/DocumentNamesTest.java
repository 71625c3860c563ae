package io.landfall.report.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentNamesTest {
    @TempDir
    private Path folder;

    @Test
    void aNameBelongsToOneReportAndOverwritesNothing() throws IOException {
        DocumentNames names = new DocumentNames(folder);
        Files.writeString(folder.resolve("may (2).pdf"), "signed");

        assertThat(List.of(names.reserve("May", "a"), names.reserve("may", "b"), names.reserve("May", "a")))
                .containsExactly("May", "may (3)", "May");
        assertThat(names.recordOf("may (3)")).isEqualTo("b");
    }

    @Test
    void valuesOfRowsGiveNoPathAndNoNameThatAFileSystemRefuses() throws IOException {
        DocumentNames names = new DocumentNames(folder);

        assertThat(names.reserve("../../etc\\a:\nb. ", "a")).isEqualTo("etc a b");
        assertThat(names.reserve("NUL", "b")).isEqualTo("_NUL");
        assertThat(names.reserve("/..", "c")).isEqualTo("c");
        assertThat(names.reserve("x".repeat(300), "d")).hasSize(200);
    }
}
