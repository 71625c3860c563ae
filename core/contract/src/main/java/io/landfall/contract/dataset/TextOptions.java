package io.landfall.contract.dataset;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/** The options {@code format}, {@code minLength} and {@code maxLength} of a text, as patterns. */
final class TextOptions {
    /** The formats that are checked, by their shape. */
    static final Map<String, String> FORMATS = Map.of(
            "email",
            "[^\\s@]+@[^\\s@]+\\.[^\\s@]+",
            "uuid",
            "[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}",
            "uri",
            "[A-Za-z][A-Za-z0-9+.-]*:\\S+");

    /** RE2 counts no further. */
    private static final int MAX_REPEATS = 1_000;

    private TextOptions() {}

    /** The pattern that rejects rows in a column that declares none. {@link StandardChecks} has the options that it does not cover. */
    static Optional<String> pattern(JsonNode column) {
        JsonNode options = column.path("logicalTypeOptions");
        if (covers(column, "format")) {
            return Optional.ofNullable(FORMATS.get(options.path("format").asText()));
        }
        return covers(column, "minLength") || covers(column, "maxLength")
                ? Optional.of("(?s).{" + options.path("minLength").asInt() + ","
                        + (options.has("maxLength") ? options.get("maxLength").asInt() : "") + "}")
                : Optional.empty();
    }

    /** Whether a column has an option, and {@link #pattern} checks it. */
    static boolean covers(JsonNode column, String option) {
        JsonNode options = column.path("logicalTypeOptions");
        boolean isFree = column.path("logicalType").asText().equals("string")
                && !options.has("pattern")
                && column.path("quality").findValue("pattern") == null;
        boolean isShort = Math.max(
                        options.path("minLength").asInt(),
                        options.path("maxLength").asInt())
                <= MAX_REPEATS;
        return isFree && options.has(option) && (option.equals("format") || (!options.has("format") && isShort));
    }
}
