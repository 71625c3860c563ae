package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses the special characters of a CSV dialect (delimiter, quote, separators of numbers …) and reports ambiguous
 * ones.
 */
final class CsvCharactersParser {
    private static final String NO_SIGN = "none";
    private static final String DELIMITER = "delimiter";
    private static final String COMMENT = "comment";

    /** Names of the keys in messages. If two keys have the same character, the later one is reported. */
    private static final Map<String, String> WORDS = words();

    private final ContractDocument document;
    private final ContractProblems problems;
    private final JsonPointer csv;

    CsvCharactersParser(ContractDocument document, ContractProblems problems, JsonPointer csv) {
        this.document = document;
        this.problems = problems;
        this.csv = csv;
    }

    /** The character that a key declares, or its default. */
    char sign(String key) {
        String text = document.text(csv.appendProperty(key)).orElse("");
        if (text.equals(NO_SIGN)) {
            return CsvDialect.NONE;
        }
        return text.length() == 1 ? text.charAt(0) : standard(key);
    }

    /** Reports each character that has two meanings. */
    void checkAll() {
        for (String key : WORDS.keySet()) {
            for (String earlier : WORDS.keySet()) {
                if (earlier.equals(key)) {
                    break;
                }
                check(earlier, key);
            }
        }
    }

    /** Reports equal decimal and thousands separators. */
    void checkNumbers() {
        check("decimalSeparator", "thousandsSeparator");
    }

    private void check(String earlier, String key) {
        char sign = sign(key);
        if (sign == CsvDialect.NONE || sign != sign(earlier)) {
            return;
        }
        boolean inNumbers = key.endsWith("Separator");
        if (earlier.equals(DELIMITER) && inNumbers) {
            checkQuoted(key);
        } else if (!earlier.equals(COMMENT) || !key.equals("thousandsSeparator")) {
            // A comment character counts only at the start of a line, where no thousands separator can be.
            report(key, "is the " + WORDS.get(earlier) + " too; they must differ" + remedy(earlier, key));
        }
    }

    /** A delimiter may occur in numbers only if the contract declares quotes around them. */
    private void checkQuoted(String key) {
        boolean quoted = document.at(csv).has("quote") && sign("quote") != CsvDialect.NONE;
        if (!quoted) {
            report(
                    key,
                    "is the delimiter too; give the files' delimiter, such as ';', or declare quote: '\"' if every"
                            + " number with " + (sign(key) == ',' ? "a comma" : "this sign") + " stands in quotes");
        }
    }

    private static String remedy(String earlier, String key) {
        return earlier.equals("quote") && key.equals("escape")
                ? "; leave escape out: a doubled quote stands for one in any case"
                : "";
    }

    private void report(String key, String message) {
        problems.value(csv.appendProperty(key), message);
    }

    private static char standard(String key) {
        CsvDialect standard = CsvDialect.DEFAULT;
        return switch (key) {
            case DELIMITER -> standard.delimiter();
            case "quote" -> standard.quote();
            case "decimalSeparator" -> standard.decimalSeparator();
            default -> CsvDialect.NONE;
        };
    }

    private static Map<String, String> words() {
        Map<String, String> words = new LinkedHashMap<>();
        words.put(DELIMITER, "delimiter");
        words.put("quote", "quote");
        words.put("escape", "escape character");
        words.put(COMMENT, "comment character");
        words.put("decimalSeparator", "decimal separator");
        words.put("thousandsSeparator", "thousands separator");
        return words;
    }
}
