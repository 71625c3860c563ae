package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;

/** Parses regular expressions. They use RE2's syntax, which matches in linear time and without recursion. */
final class RegexParser {
    /** Limit of nested repetitions. They multiply, so that a short pattern can exhaust memory. */
    private static final int LARGEST = 20_000;

    private RegexParser() {}

    /** The regular expression at a pointer. Returns empty if it is missing or invalid; an invalid one is reported. */
    static Optional<String> read(ContractDocument document, ContractProblems problems, JsonPointer place) {
        Optional<String> text = document.text(place);
        try {
            if (text.isEmpty() || Pattern.compile(text.get()).programSize() <= LARGEST) {
                return text;
            }
            problems.value(place, tooLarge(text.get()));
        } catch (PatternSyntaxException e) {
            problems.value(place, problem(text.orElse(""), e));
        }
        return Optional.empty();
    }

    private static String tooLarge(String text) {
        return MessageExcerpt.quoted(text) + " repeats repetitions too often; use * or + in place of {…}";
    }

    private static String problem(String text, PatternSyntaxException e) {
        if (e.getDescription().equals("expression too large")) { // RE2's own limit, which is above ours
            return tooLarge(text);
        }
        String reason = e.getDescription()
                + (text.equals(e.getPattern()) ? "" : " " + MessageExcerpt.quoted(String.valueOf(e.getPattern())));
        try {
            java.util.regex.Pattern.compile(text);
        } catch (java.util.regex.PatternSyntaxException wrongAnyway) {
            return MessageExcerpt.quoted(text) + " is not a regular expression: " + reason;
        }
        return MessageExcerpt.quoted(text) + " is not a regular expression of RE2: " + reason
                + "; RE2 has no look-ahead, look-behind, back references and possessive quantifiers, and writes"
                + " \\p{Greek}"
                + " and \\x{416}: use groups, classes and |";
    }
}
