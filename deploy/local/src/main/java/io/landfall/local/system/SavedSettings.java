package io.landfall.local.system;

import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the last start. The supervisor restarts processes with them, and not with a {@code .env} that is being edited. They
 * name files in the place of secrets.
 */
public final class SavedSettings {
    private final Home home;
    private final Path file;
    private String text = "";
    private @Nullable LandfallSystem system;

    public SavedSettings(Home home, Path var) {
        this.home = home;
        this.file = file(var);
    }

    private static Path file(Path var) {
        return var.resolve("run/settings.json");
    }

    static void save(LocalSettings settings) throws IOException {
        settings.writeSecrets();
        LocalSettings.writeSecret(file(settings.var()), Json.pretty(settings.forCommands()));
    }

    /** The names of the settings that differ from the saved ones. Of secrets, only the files' names are compared. */
    static List<String> changed(LocalSettings settings) throws IOException {
        Path file = file(settings.var());
        if (Files.notExists(file)) {
            return List.of();
        }
        Map<String, String> before = parse(Files.readString(file));
        Map<String, String> now = settings.forCommands();
        return Stream.concat(before.keySet().stream(), now.keySet().stream())
                .filter(name -> !Objects.equals(before.get(name), now.get(name)))
                .distinct()
                .sorted()
                .toList();
    }

    private static Map<String, String> parse(String saved) throws IOException {
        return Json.mapper().readerForMapOf(String.class).readValue(saved);
    }

    /** The system that they describe now. */
    public synchronized LandfallSystem system() throws IOException {
        String saved = Files.readString(file);
        if (system == null || !saved.equals(text)) {
            system = new LandfallSystem(LocalSettings.of(home, parse(saved)));
            text = saved;
        }
        return system;
    }
}
