package io.landfall.local.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchivesTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin/java").toString();
    private static final String LOADED = Greeting.class.getName() + " source: ";

    @TempDir
    Path folder;

    static final class Greeting {
        private Greeting() {}

        public static void main(String[] arguments) {
            System.out.println("hello");
        }
    }

    @Test
    void laterStartsUseTheArchiveUntilTheJarsChange() throws Exception {
        Path jar = writeJar();
        ClassArchives archives = new ClassArchives(folder.resolve("class archives"));
        assertThat(run(archives)).contains(LOADED + "file:");

        archives.write();
        assertThat(run(archives)).contains(LOADED + "shared objects file");
        assertThat(archives.listedBytes()).isZero();

        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertThat(run(archives)).contains(LOADED + "file:");
        assertThat(archives.listedBytes()).isPositive();
        try (Stream<Path> files = Files.walk(archives.folder())) {
            assertThat(files).noneMatch(file -> file.toString().endsWith(".jsa"));
        }
    }

    @Test
    void aRestartThatLoadsTheSameClassesAddsNothingToTheLists() throws Exception {
        List<Path> libs = List.of(writeJar().getParent());
        ClassArchives archives = new ClassArchives(folder.resolve("archives"));

        for (int start = 0; start < 2; start++) {
            String option = archives.options(JAVA, libs).get(0);
            Files.writeString(Path.of(option.substring(option.indexOf('=') + 1)), "a/B\na/C\n");
        }

        assertThat(archives.listedBytes()).isEqualTo(6);
    }

    @Test
    void aProcessStartsIfNothingCanBeWritten() throws Exception {
        writeJar();
        assertThat(run(new ClassArchives(
                        Files.createFile(folder.resolve("file")).resolve("archives"))))
                .contains("hello");
    }

    @Test
    void anArchiveThatFailsIsReportedOnceAndNotUsed() throws Exception {
        List<Path> libs = List.of(writeJar().getParent());
        ClassArchives archives = new ClassArchives(folder.resolve("archives"));
        assertThat(archives.options("false", libs)).hasSize(1);

        assertThatThrownBy(archives::write).hasMessageContaining("no class archive in");
        archives.write();
        assertThat(archives.options("false", libs)).isEmpty();
    }

    private Path writeJar() throws IOException {
        Path jar = Files.createDirectories(folder.resolve("lib")).resolve("greeting.jar");
        String name = Greeting.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(name));
            Files.copy(Path.of("target/test-classes", name), out);
        }
        return jar;
    }

    private String run(ClassArchives archives) throws Exception {
        ProcessTable table =
                new ProcessTable(folder.resolve("run"), Files.createTempDirectory(folder, "logs"), JAVA, archives);
        ProcessSpec spec = ProcessSpec.named("greeting", "A greeting")
                .folder(folder.resolve("work"))
                .jars(folder.resolve("lib"))
                .jvm("-Xlog:class+load")
                .build();
        table.run(spec, Greeting.class.getName(), List.of(), Duration.ofMinutes(1));
        return Files.readString(table.log("greeting"));
    }
}
