package io.landfall.contract.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Settings of Landfall 0.1 that have no effect any more. They cause a warning, and do not prevent a start. */
public final class RetiredSettings {
    private static final List<Retired> ALL = List.of(
            new Retired(
                    "LANDFALL_TEMPLATES",
                    "",
                    "LANDFALL_REPORTS replaces it, where each form is a folder with its Word template"),
            new Retired(
                    Setting.BOT_DATABASE.variable(),
                    "jdbc:h2:",
                    "PostgreSQL replaces H2, and the local run brings its own"));

    private RetiredSettings() {}

    private record Retired(String variable, String valuePrefix, String replacement) {
        boolean isIn(Map<String, String> environment) {
            String value = environment.get(variable);
            return value != null && value.startsWith(valuePrefix);
        }
    }

    /** A line for each retired setting in an environment, which names its replacement. */
    public static List<String> warnings(Map<String, String> environment) {
        return ALL.stream()
                .filter(retired -> retired.isIn(environment))
                .map(retired ->
                        retired.variable() + " is ignored: " + retired.replacement() + " (docs/server/upgrading.md)")
                .toList();
    }

    /** A copy of an environment without them. */
    public static Map<String, String> removeFrom(Map<String, String> environment) {
        Map<String, String> current = new HashMap<>(environment);
        ALL.stream()
                .filter(retired -> retired.isIn(environment))
                .map(Retired::variable)
                .forEach(current::remove);
        return current;
    }
}
