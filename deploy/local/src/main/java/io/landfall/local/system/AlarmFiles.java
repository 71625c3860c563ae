package io.landfall.local.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The supervisor's alarms, one file each, so that {@code status} can show them without Kafka. */
public record AlarmFiles(Path folder) {

    public static AlarmFiles of(LocalSettings settings) {
        return new AlarmFiles(settings.var("run/alarms"));
    }

    /** The texts by service. An empty text is an alarm whose end is not published yet. */
    public Map<String, String> read() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                for (Path file : files) {
                    texts.put(file.getFileName().toString(), text(file));
                }
            }
        }
        return texts;
    }

    private static String text(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return ""; // it has just ended
        }
    }

    public void write(String service, String text) throws IOException {
        Files.writeString(Files.createDirectories(folder).resolve(service), text);
    }

    public void remove(String service) throws IOException {
        Files.deleteIfExists(folder.resolve(service));
    }
}
