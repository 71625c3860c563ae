package io.landfall.contract.dataset;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file that accompanies each file of the dataset. Its path is the data file's path without extension, plus this
 * suffix.
 *
 * @param name its name in rules, reports and messages, {@code [a-z][a-z0-9_]*}
 * @param suffix end of its name, such as {@code .yaml} or {@code -plan.pdf}
 * @param required whether a data file fails if the companion doesn't arrive in time
 * @param parameters keys of a YAML companion and their rules; if empty, the companion may have any format
 */
public record Companion(String name, String suffix, boolean required, List<Parameter> parameters) {
    /** Numbers that parameters with a minimum or maximum accept. The length is limited so that parsing stays cheap. */
    public static final Pattern NUMBER =
            Pattern.compile("[+-]?(?:\\d{1,30}(?:\\.\\d{0,30})?|\\.\\d{1,30})(?:[eE][+-]?\\d{1,3})?");

    public Companion {
        parameters = List.copyOf(parameters);
    }

    /**
     * One value of a YAML companion. Rules and reports refer to it as {@code <companion>.<key>}.
     *
     * @param key path of keys, joined by dots
     * @param required whether the file fails without it
     * @param minimum smallest permitted number, inclusive
     * @param maximum largest permitted number, inclusive
     * @param pattern regular expression (RE2) that the whole text must match
     * @param allowed the only permitted texts; empty: any
     */
    public record Parameter(
            String key,
            boolean required,
            Optional<BigDecimal> minimum,
            Optional<BigDecimal> maximum,
            Optional<String> pattern,
            List<String> allowed) {

        public Parameter {
            allowed = List.copyOf(allowed);
        }
    }
}
