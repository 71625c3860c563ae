package io.landfall.contract.reference;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a generated page. */
final class Markdown {
    private static final Pattern CODE_OR_TAG = Pattern.compile("`[^`]*`|<");

    private final StringBuilder text = new StringBuilder();

    /** Adds a heading or a paragraph. */
    Markdown block(String block) {
        text.append('\n').append(escaped(block)).append('\n');
        return this;
    }

    Markdown table(String... headers) {
        text.append('\n');
        row(headers);
        text.append("|---".repeat(headers.length)).append("|\n");
        return this;
    }

    void row(String... cells) {
        text.append(Stream.of(cells)
                .map(cell -> escaped(cell).replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n")));
    }

    static String code(String text) {
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    static String codes(Stream<String> texts) {
        return texts.map(Markdown::code).collect(Collectors.joining(", "));
    }

    static String link(String text, String heading) {
        return "[%s](#%s)"
                .formatted(
                        text, heading.toLowerCase(Locale.ROOT).replace(".", "").replace(' ', '-'));
    }

    /** Outside of code, a placeholder in angle brackets would be taken for HTML. */
    private static String escaped(String text) {
        return CODE_OR_TAG.matcher(text).replaceAll(found -> found.group().equals("<") ? "&lt;" : "$0");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
