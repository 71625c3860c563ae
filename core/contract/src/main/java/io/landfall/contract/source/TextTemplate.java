package io.landfall.contract.source;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Text with variables in braces, such as {@code lat={place.latitude}}.
 *
 * @param text as it stands in the contract
 */
public record TextTemplate(String text) {
    private static final Pattern VARIABLE = Pattern.compile("\\{([^{}]*)}");

    /** The names of its variables, in their order. */
    public List<String> variables() {
        return VARIABLE.matcher(text)
                .results()
                .map(variable -> variable.group(1))
                .toList();
    }

    /** The text with values in place of the variables. */
    public String fill(UnaryOperator<String> values) {
        return VARIABLE.matcher(text).replaceAll(variable -> Matcher.quoteReplacement(values.apply(variable.group(1))));
    }
}
