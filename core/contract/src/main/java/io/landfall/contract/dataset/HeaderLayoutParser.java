package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.google.re2j.Pattern;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.CsvDialect.Replacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the options of {@code landfall.csv} for the lines before the first row. */
final class HeaderLayoutParser {
    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer csv;

    private HeaderLayoutParser(ContractDocument document, ContractProblems problems, JsonPointer csv) {
        this.document = document;
        this.problems = problems;
        this.csv = csv;
    }

    /** Parses the layout from the dialect at a pointer. */
    static HeaderLayout read(ContractDocument document, ContractProblems problems, JsonPointer csv) {
        return new HeaderLayoutParser(document, problems, csv).layout();
    }

    private HeaderLayout layout() {
        JsonPointer unitsLine = csv.appendProperty("unitsLine");
        JsonPointer rename = csv.appendProperty("rename");
        boolean present = document.at(csv.appendProperty("header")).asBoolean(true);
        boolean units = document.at(unitsLine).asBoolean(false);
        if (!present && units) {
            problems.key(unitsLine, "needs a header, and header is false; skip the line with skipLines: 1");
        }
        if (!present && !document.at(rename).isEmpty()) {
            problems.key(rename, "needs a header, and header is false; leave it out");
        }
        List<Replacement> replacements = new ArrayList<>();
        for (int i = 0; i < document.at(rename).size(); i++) {
            replacement(rename.appendIndex(i)).ifPresent(replacements::add);
        }
        int skipLines = document.at(csv.appendProperty("skipLines")).asInt(0);
        return new HeaderLayout(present, skipLines, units, replacements);
    }

    private Optional<Replacement> replacement(JsonPointer place) {
        JsonPointer replacementPlace = place.appendProperty("replacement");
        Optional<String> pattern = RegexParser.read(document, problems, place.appendProperty("pattern"));
        Optional<String> replacement = document.text(replacementPlace);
        if (pattern.isEmpty() || replacement.isEmpty()) {
            return Optional.empty();
        }
        try {
            tryReplacement(pattern.get(), replacement.get());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            problems.value(
                    replacementPlace,
                    MessageExcerpt.quoted(replacement.get())
                            + " can't replace what the pattern finds; $1 is the pattern's first group, and \\$ is a"
                            + " dollar sign");
        }
        return Optional.of(new Replacement(pattern.get(), replacement.get()));
    }

    /** Adds an empty alternative, so that the pattern matches any text and the replacement's groups can be checked. */
    private static void tryReplacement(String pattern, String replacement) {
        Pattern.compile("|" + pattern).matcher("").replaceAll(replacement);
    }
}
