package io.landfall.cli.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real script with a check that gets everything right in its first call, which is that of the release. */
@Tag("heavy")
class NoLossTest {
    private static final String CHECK = """
            #!/usr/bin/env bash
            cd "${0%/*}"
            echo call >>../../calls
            if [ "$(wc -l <../../calls)" -eq 1 ]; then echo "2 of 2 series right"; exit; fi
            printf 'rents: 3 rows count, not 4\\n1 of 2 series right\\n'
            exit 1
            """;

    @TempDir
    private Path root;

    @Test
    void namesALossAndRunsTheReleaseOnlyOnce() throws Exception {
        Path series = Files.createDirectories(root.resolve("checks/series"));
        Files.writeString(series.resolve("expected.json"), "{\"rents\": {}, \"sales\": {}}");
        Files.setPosixFilePermissions(
                Files.writeString(series.resolve("check"), CHECK), PosixFilePermissions.fromString("rwx------"));
        layOutBuild();

        for (int run = 1; run <= 2; run++) {
            assertThat(noLoss()).as(Files.readString(root.resolve("output"))).isEqualTo(1);
            assertThat(Files.readAllLines(root.resolve("output")))
                    .containsSubsequence(
                            "series, right of 2: this tree 1; 0.9 2",
                            "  LOST rents (right in 0.9): 3 rows count, not 4",
                            "1 of 2 lost");
            assertThat(Files.readAllLines(root.resolve("calls"))).hasSize(1 + run);
        }
    }

    /** Its jars refer to the class path of this test. */
    private void layOutBuild() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        for (String module : List.of("flink-job", "cli")) {
            Path target = Files.createDirectories(root.resolve("build/" + module + "/target"));
            new JarOutputStream(Files.newOutputStream(target.resolve("landfall-" + module + "-0.9.jar")), manifest)
                    .close();
        }
    }

    private int noLoss() throws IOException, InterruptedException {
        String script = Path.of("../testing/no_loss/run").toAbsolutePath().toString();
        Process process = new ProcessBuilder(
                        script, "--checks=checks", "--work=work", "--release=build", "--tree=build", "--sets=series")
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
