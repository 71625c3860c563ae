package io.landfall.local.mount;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Contents that can't have their name in the cloud. They are outside the inbox, so they never count. Only people remove them. */
public record KeptCopies(Path folder) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Why a content is here; it names a folder. */
    enum Reason {
        NOT_UPLOADED,
        REPLACED,
        MAYBE_DAMAGED
    }

    /** Their paths below the folder. */
    public Set<Path> list() throws IOException {
        if (Files.notExists(folder)) {
            return Set.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).map(folder::relativize).collect(Collectors.toSet());
        }
    }

    /** Moves a content to {@code <reason>/<time of the content>/<path>}, durably, and never over another. */
    void keep(Path content, Reason reason, Instant modified, Path path) throws IOException {
        Path group = folder.resolve(reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        Path target = group.resolve(TIME.format(modified)).resolve(path);
        for (int number = 2; Files.exists(target) && Files.mismatch(content, target) >= 0; number++) {
            target = group.resolve(TIME.format(modified) + "-" + number).resolve(path);
        }
        if (Files.exists(target)) {
            Files.delete(content);
        } else {
            Files.createDirectories(target.getParent());
            Files.move(content, target);
        }
        for (Path written = target; written != null && written.startsWith(folder); written = written.getParent()) {
            try (FileChannel channel = FileChannel.open(written)) {
                channel.force(true);
            }
        }
    }
}
