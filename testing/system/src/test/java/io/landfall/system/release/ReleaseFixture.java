package io.landfall.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** What {@code build/fixture/make} recorded of a release. */
record ReleaseFixture(String version) {
    private static final Path FIXTURES = Path.of("src/test/releases");

    /** The oldest first. */
    static List<ReleaseFixture> all() throws IOException {
        try (Stream<Path> folders = Files.list(FIXTURES)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .filter(name -> Character.isDigit(name.charAt(0)))
                    .sorted(Comparator.comparing(Version::parse))
                    .map(ReleaseFixture::new)
                    .toList();
        }
    }

    /** The newest one that this code did not write. */
    static ReleaseFixture previous() throws IOException {
        return previous(all(), Files.readString(Path.of("../../CHANGELOG.md")));
    }

    /** The first section of the changelog names this code: a release, or "Unreleased". Maven's version changes too late. */
    static ReleaseFixture previous(List<ReleaseFixture> all, String changelog) {
        String today = changelog
                .lines()
                .filter(line -> line.startsWith("## "))
                .findFirst()
                .orElseThrow();
        ReleaseFixture newest = all.get(all.size() - 1);
        return today.contains("[" + newest.version() + "]") ? all.get(all.size() - 2) : newest;
    }

    boolean isAtLeast(String other) {
        return Version.parse(version).compareTo(Version.parse(other)) >= 0;
    }

    Path file(String name) {
        return FIXTURES.resolve(version).resolve(name);
    }

    /** Never empty, since an empty list would pass every check. */
    List<String> lines(String name) throws IOException {
        List<String> lines = Files.readAllLines(file(name));
        assertThat(lines).as("%s", file(name)).isNotEmpty();
        return lines;
    }

    /** Writes the folders {@code backup}, {@code savepoint}, {@code inbox}, {@code datasets} and perhaps {@code outbox}, with the files' times. */
    void unpack(Path folder) throws IOException, InterruptedException {
        Process tar = new ProcessBuilder("tar", "-xzf", file("data.tar.gz").toString(), "-C", folder.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(tar.waitFor()).as(output).isZero();
    }
}
