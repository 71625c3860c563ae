package io.landfall.local.system;

import io.landfall.deployer.status.ReportFile;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the outbox while services rename and remove files in it. */
final class OutboxFiles extends SimpleFileVisitor<Path> {
    private final Path outbox;
    private final Map<Path, ReportFile> reports = new TreeMap<>();

    private OutboxFiles(Path outbox) {
        this.outbox = outbox;
    }

    static List<ReportFile> reports(Path outbox) throws IOException {
        OutboxFiles files = new OutboxFiles(outbox);
        Files.walkFileTree(outbox, files);
        return List.copyOf(files.reports.values());
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        Path below = outbox.relativize(folder);
        boolean holdsRows = below.getNameCount() == 2 && below.endsWith("rows");
        boolean isHidden = String.valueOf(below.getFileName()).startsWith(".");
        return holdsRows || isHidden ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isRegularFile() && !file.getFileName().toString().startsWith(".")) {
            String name = outbox.relativize(file).toString();
            reports.put(
                    file,
                    new ReportFile(
                            name,
                            attributes.size(),
                            attributes.lastModifiedTime().toInstant()));
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
        return e instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, e);
    }
}
