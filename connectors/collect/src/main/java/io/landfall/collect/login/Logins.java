package io.landfall.collect.login;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.landfall.contract.settings.InvalidSettingsException;
import io.landfall.contract.settings.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The logins of {@code LANDFALL_TOPIC_LOGINS}, each for one {@code host:port}. No error repeats a value. */
public final class Logins {
    private final Map<String, Login> byHost = new HashMap<>();

    private Logins() {}

    /**
     * Reads the setting.
     *
     * @throws InvalidSettingsException with a line for each wrong login
     */
    public static Logins of(String yaml) {
        Logins logins = new Logins();
        List<String> problems = new ArrayList<>();
        parse(yaml).forEach((host, values) -> {
            if (!host.matches("[\\w.-]+:\\d{1,5}") || values == null) {
                problems.add(problem("each login must begin with a line <host>:<port>:, with its keys below it"));
                return;
            }
            try {
                logins.byHost.put(host.toLowerCase(Locale.ROOT), new Login(values));
            } catch (IllegalArgumentException e) {
                problems.add(problem(host + ": " + e.getMessage()));
            }
        });
        if (!problems.isEmpty()) {
            throw new InvalidSettingsException(problems);
        }
        return logins;
    }

    private static Map<String, Map<String, String>> parse(String yaml) {
        if (yaml.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
            return Map.of();
        }
        try {
            Map<String, Map<String, String>> hosts = new YAMLMapper().readValue(yaml, new TypeReference<>() {});
            return hosts == null ? Map.of() : hosts;
        } catch (JacksonException e) {
            // The parser's message would quote the line.
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw new InvalidSettingsException(List.of(problem("near line " + line
                    + ": must be YAML as in docs/reference/files/rows-from-topics.md; put passwords in quotes")));
        }
    }

    private static String problem(String text) {
        return Setting.TOPIC_LOGINS.variable() + ": " + text;
    }

    /** The login at {@code host:port}. */
    public Optional<Login> at(String host) {
        return Optional.ofNullable(byHost.get(host.toLowerCase(Locale.ROOT)));
    }
}
