package io.landfall.contract.internal.words;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes {@code IF([x] > 0.5, 1, 0)} as {@code ЕСЛИ([x] > 0,5; 1; 0)} for Russian readers. Typed in, it means the same. */
public final class FormulaNotation {
    /** Patterns of a name in brackets, and of a text in quotes. */
    public static final String NAME = "\\[(?:[^\\]]++|]])*+]";

    public static final String TEXT = "\"(?:[^\"]++|\"\")*+\"|'(?:[^']++|'')*+'|“[^”]*+”|«[^»]*+»";

    private static final Pattern PART = Pattern.compile("(?Us)" + NAME + "|" + TEXT + "|[\\w.]+|.");

    private FormulaNotation() {}

    /** A formula or the name of a function. Other text, such as the name that a person gave to a rule, stays. */
    public static String in(String language, String formula) {
        String bare = formula.replaceAll(NAME + "|" + TEXT, "[]");
        boolean hasSemicolons = bare.contains(";");
        // What a comma between digits means may depend on the language of its function.
        if (!language.equals("ru") || isProse(bare) || (!hasSemicolons && bare.matches("(?s).*\\d,\\d.*"))) {
            return formula;
        }
        List<String> parts =
                PART.matcher(formula).results().map(MatchResult::group).toList();
        boolean takesCommas = hasSemicolons || bare.contains(",") || !needsPoints(parts);
        return parts.stream()
                .map(part -> part.equals(",") && !hasSemicolons ? ";" : FunctionNames.russian(part))
                .map(part -> takesCommas && part.matches("\\d+\\.\\d+") ? part.replace('.', ',') : part)
                .collect(Collectors.joining());
    }

    private static boolean isProse(String bare) {
        String withoutWords = bare.replaceAll("(?Ui)\\b(\\w+\\(|(AND|OR|NOT|IN|TRUE|FALSE|И|ИЛИ|НЕ)\\b)", "");
        return !FunctionNames.isKnown(bare) && (!bare.contains("[") || withoutWords.matches("(?s).*\\p{L}{2}.*"));
    }

    /** Without semicolons, the comma of {@code LOG(2,5)} may separate values, and that of {@code 1,250} thousands. */
    private static boolean needsPoints(List<String> parts) {
        int depth = 0;
        for (String part : parts) {
            depth += part.equals("(") ? 1 : part.equals(")") ? -1 : 0;
            if (part.matches(depth > 0 ? "\\d+\\.\\d+" : "[1-9]\\d{0,2}\\.\\d{3}")) {
                return true;
            }
        }
        return false;
    }
}
