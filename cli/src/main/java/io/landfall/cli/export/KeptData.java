package io.landfall.cli.export;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What Landfall keeps, by paths below the HDFS root. */
sealed interface KeptData {
    LedgerFiles files();

    /** Some bytes of a file, or fewer at its end; empty if it is missing. */
    Optional<byte[]> bytes(String path, long offset, int length) throws IOException, InterruptedException;

    /** A file on this machine with that content. If that needs a copy, it is made at {@code spare}. */
    Path local(String path, Path spare) throws IOException, InterruptedException;

    /** Of a running Landfall. */
    record OnHdfs(WebHdfs hdfs) implements KeptData {
        @Override
        public LedgerFiles files() {
            return new WebHdfsFiles(hdfs);
        }

        @Override
        public Optional<byte[]> bytes(String path, long offset, int length) throws IOException, InterruptedException {
            return hdfs.bytes(path, offset, length);
        }

        @Override
        public Path local(String path, Path spare) throws IOException, InterruptedException {
            hdfs.download(path, spare);
            return spare;
        }
    }

    /** In the folder of one backup. */
    record InBackup(Path root) implements KeptData, LedgerFiles {
        /** This backup, or the newest in this folder. */
        static InBackup at(Path folder) throws IOException {
            return Stream.concat(
                            Stream.of(folder),
                            new InBackup(folder)
                                    .names("").stream()
                                            .filter(name -> Character.isDigit(name.charAt(0)))
                                            .sorted(Comparator.reverseOrder())
                                            .map(folder::resolve))
                    .filter(backup -> Files.exists(backup.resolve("backup.json")))
                    .findFirst()
                    .map(InBackup::new)
                    .orElseThrow(() -> Refusal.wrongInput(Terminal.plain(
                            folder + " has no backup; give --from a folder that ./landfall backup wrote")));
        }

        @Override
        public LedgerFiles files() {
            return this;
        }

        @Override
        public List<String> names(String folder) throws IOException {
            return FolderTree.children(root.resolve(folder)).stream()
                    .map(child -> String.valueOf(child.getFileName()))
                    .sorted()
                    .toList();
        }

        @Override
        public Optional<byte[]> read(String path) throws IOException {
            return bytes(path, 0, Integer.MAX_VALUE);
        }

        @Override
        public Optional<byte[]> bytes(String path, long offset, int length) throws IOException {
            if (Files.notExists(root.resolve(path))) {
                return Optional.empty();
            }
            try (FileChannel file = FileChannel.open(root.resolve(path))) {
                return Optional.of(
                        Channels.newInputStream(file.position(offset)).readNBytes(length));
            }
        }

        @Override
        public Path local(String path, Path spare) throws IOException {
            return root.resolve(path).toRealPath();
        }
    }
}
