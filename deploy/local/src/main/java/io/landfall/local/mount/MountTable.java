package io.landfall.local.mount;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is mounted on this machine; empty except on Linux.
 *
 * @param types the type of file system by mount point, such as {@code fuse.rclone}
 */
public record MountTable(Map<Path, String> types) {
    private static final Path FILE = Path.of("/proc/self/mounts");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    public static MountTable read() throws IOException {
        Map<Path, String> types = new HashMap<>();
        if (Files.exists(FILE)) {
            new String(Files.readAllBytes(FILE), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .forEach(fields -> types.put(Path.of(unescaped(fields[1])), fields[2]));
        }
        return new MountTable(Map.copyOf(types));
    }

    private static String unescaped(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
    }

    /** The type of the file system that holds a real path. */
    public Optional<String> typeOf(Path path) {
        return types.keySet().stream()
                .filter(path::startsWith)
                .max(Comparator.comparingInt(Path::getNameCount))
                .map(types::get);
    }
}
