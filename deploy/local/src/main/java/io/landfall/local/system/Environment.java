package io.landfall.local.system;

import io.landfall.contract.settings.Setting;
import io.landfall.local.mount.CloudMount;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The variables of a process, and those of {@code .env} that it lacks. They are not validated, so that a command depends only on
 * the settings that it uses.
 */
public record Environment(Home home, Map<String, String> variables) {
    /** Reads {@code .env}. */
    public static Environment read(Home home, Map<String, String> ofProcess) throws IOException {
        Map<String, String> variables = new TreeMap<>(EnvFile.read(home.envFile()));
        variables.putAll(ofProcess);
        return new Environment(home, variables);
    }

    public String text(Setting setting) {
        return text(setting.variable(), setting.defaultValue());
    }

    private String text(String variable, String fallback) {
        String given = variables.getOrDefault(variable, "").strip();
        return given.isEmpty() ? fallback : given;
    }

    public Path path(Setting setting) {
        return path(setting.variable(), derivedDefaults().getOrDefault(setting, setting.defaultValue()));
    }

    /** Defaults that follow from other settings. */
    Map<Setting, String> derivedDefaults() {
        boolean cloud = !text(Setting.REMOTE).isEmpty();
        String parent = text(Setting.VAR) + (cloud ? "/" + CloudMount.LINK : "");
        return Map.of(
                Setting.INBOX,
                parent + "/inbox",
                Setting.OUTBOX,
                parent + "/outbox",
                Setting.SETTLE,
                cloud ? CloudMount.SETTLE : Setting.SETTLE.defaultValue());
    }

    /** A relative path starts at the root of the tree. */
    public Path path(String variable, String fallback) {
        return home.root().resolve(text(variable, fallback));
    }
}
