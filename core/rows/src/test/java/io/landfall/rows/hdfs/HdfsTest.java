package io.landfall.rows.hdfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A local folder must behave as it does through Hadoop's client. */
class HdfsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"scratch:", "file:"})
    void replacesAFileOnlyWhenAskedTo(String scheme) throws IOException {
        Hdfs files = Hdfs.connect(scheme + folder);

        assertThat(files.writeNew("a/b/one", new byte[] {1})).isTrue();
        assertThat(files.writeNew("a/b/one", new byte[] {2})).isFalse();
        files.write("two", new byte[] {3, 4});
        assertThatThrownBy(() -> files.moveNew("two", "a/b/one")).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(files.readExisting("a/b/one")).containsExactly(1);

        files.move("two", "a/b/one");

        assertThat(folder.resolve("a/b/one")).hasBinaryContent(new byte[] {3, 4});
        assertThat(files.among("a/b", Set.of("one", "two"))).containsExactly("one");
        assertThat(files.read("two")).isEmpty();
        assertThat(files.list("none")).isEmpty();
        assertThatThrownBy(() -> files.length("two")).isInstanceOf(FileNotFoundException.class);
        assertThatThrownBy(() -> files.moveNew("two", "three")).isInstanceOf(FileNotFoundException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scratch:", "file:"})
    void readsFromAnyPosition(String scheme) throws IOException {
        Files.writeString(folder.resolve("digits"), "0123456789".repeat(5_000));
        Hdfs files = Hdfs.connect(scheme + folder);

        try (HdfsStream in = files.open("digits")) {
            for (int position : new int[] {7, 3, 40_001, 8_192, 49_999, 0}) {
                assertThat(in.from(position).read()).isEqualTo('0' + position % 10);
                assertThat(in.getPos()).isEqualTo(position + 1);
            }
        }
        assertThat(files.read("digits", 20_008, 3)).containsExactly('8', '9', '0');
    }

    @ParameterizedTest
    @ValueSource(strings = {"scratch:", "file:"})
    void keepsTheBytesOfALinkedFileUnderEachNewName(String scheme) throws IOException {
        Hdfs files = Hdfs.connect(scheme + folder);
        link(files, "a/part");

        files.move("a/part", "b/whole");
        files.move("b", "c");

        assertThat(files.length("c/whole")).isEqualTo(50_000);
        assertThat(files.read("c/whole", 20_008, 3)).containsExactly('8', '9', '0');
        assertThat(files.read("a/part")).isEmpty();
        files.write("c/whole", new byte[] {1});
        assertThat(files.readExisting("c/whole")).containsExactly(1);
        link(files, "c/other");
        files.deleteFolder("c");
        assertThat(files.read("c/other")).isEmpty();
        assertThat(folder.resolve("digits")).hasSize(50_000);
    }

    @Test
    void givesNoByteOfALinkedFileThatWasChanged() throws IOException {
        Hdfs files = Hdfs.connect(Hdfs.scratchRoot(folder));
        LinkedFile source = link(files, "copy");
        assertThat(folder.resolve("copy")).isEmptyFile();

        try (HdfsStream in = files.open("copy")) {
            assertThat(in.read()).isEqualTo('0');
            Files.writeString(source.path(), "x".repeat(50_000));
            Files.setLastModifiedTime(
                    source.path(), FileTime.from(source.modified().plusSeconds(5)));
            assertThatThrownBy(in::readAllBytes).hasMessageContaining("digits was changed");
        }
        Files.delete(source.path());
        assertThatThrownBy(() -> files.read("copy")).hasMessageContaining("digits was removed");
    }

    private LinkedFile link(Hdfs files, String name) throws IOException {
        Path source = Files.writeString(folder.resolve("digits"), "0123456789".repeat(5_000));
        LinkedFile link =
                new LinkedFile(source, 50_000, Files.getLastModifiedTime(source).toInstant());
        try (HdfsOutput out = files.create(name, link)) {
            Files.copy(source, out);
        }
        return link;
    }

    @Test
    void usesNoNameOfAWindowsDeviceOnTheDisk() throws IOException {
        Hdfs files = Hdfs.connect(Hdfs.scratchRoot(folder));
        String[] names = {"_con", "com1.json", "con", "control"};
        for (String name : names) {
            files.write("aux/" + name, new byte[1]);
        }

        assertThat(files.list("aux")).extracting(Hdfs.Child::name).containsExactly(names);
        assertThat(folder.resolve("_aux").toFile().list()).containsOnly("__con", "_com1.json", "_con", "control");
    }

    @Test
    void doesNotBringBackARemovedRoot() throws IOException {
        Hdfs files = Hdfs.connect(Hdfs.scratchRoot(folder.resolve("removed")));

        assertThatThrownBy(() -> files.write("a/one", new byte[1])).isInstanceOf(IOException.class);
        assertThat(folder).isEmptyDirectory();
    }
}
