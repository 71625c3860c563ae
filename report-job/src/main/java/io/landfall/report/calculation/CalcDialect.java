package io.landfall.report.calculation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.ss.util.SheetUtil;

/** Writes a formula of Excel so that LibreOffice Calc, running in a language, understands it. */
final class CalcDialect {
    private static final String VERBATIM = "\"[^\"]*\"|[\\\\_*].|\\[\\$[^\\]]*]";
    private static final Pattern WORD = Pattern.compile(VERBATIM + "|\\p{IsCyrillic}+");
    private static final Pattern DIGITS = Pattern.compile(VERBATIM + "|[#0](?:[#0.,\\h]*[#0])?|\\h(?=\\H)");
    private static final Pattern DECIMAL = Pattern.compile("([<>]=?)(-?\\d+)(?:\\.|,(?!\\d{3}$))(\\d+)");
    private static final Pattern DAY = Pattern.compile("([<>]=?)(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})");

    /** Functions that need a prefix in files, which libraries for writing workbooks do not add. */
    private static final Pattern NEWER = Pattern.compile(
            "AGGREGATE|CONCAT|TEXTJOIN|(MIN|MAX)?IFS|IFNA|SWITCH|DAYS|NUMBERVALUE|\\w+\\.(S|P|MATH|EQ|INC|EXC)|T\\.DIST|SHEET");

    private static final String RUSSIAN_CODES = "дмгчс";
    private static final String ENGLISH_CODES = "dmyhs";

    private final Sheet sheet;
    private final boolean isRussian;

    CalcDialect(Sheet sheet, String language) {
        this.sheet = sheet;
        this.isRussian = language.equals("ru");
    }

    String of(String formula) {
        return FormulaText.withCalls(formula, this::call);
    }

    /** Whether a format of {@code TEXT} is not known before the calculation, and so can't be translated. */
    static boolean hasCalculatedFormat(String formula) {
        List<String> formats = new ArrayList<>();
        FormulaText.withCalls(formula, (name, arguments) -> {
            if (name.equals("TEXT")) {
                formats.add(arguments.get(arguments.size() - 1));
            }
            return name;
        });
        return formats.stream().anyMatch(format -> FormulaText.literal(format).isEmpty());
    }

    private String call(String name, List<String> arguments) {
        String function = FormulaText.function(name);
        if (function.equals("XLOOKUP") && isExactInOneColumn(arguments)) {
            return lookup(arguments);
        }
        return IntStream.range(0, arguments.size())
                .mapToObj(index -> {
                    Parameter parameter = Parameter.of(function, index).orElse(Parameter.VALUE);
                    String argument = arguments.get(index);
                    if (parameter == Parameter.PATTERN) {
                        return formats(argument);
                    }
                    return parameter == Parameter.CRITERION ? criterion(argument) : argument;
                })
                .collect(Collectors.joining(
                        ",", (NEWER.matcher(function).matches() ? "_xlfn." + function : name) + "(", ")"));
    }

    private static boolean isExactInOneColumn(List<String> arguments) {
        return (arguments.size() == 3
                        || arguments.size() == 4
                        || (arguments.size() == 5 && arguments.get(4).strip().equals("0")))
                && arguments.get(2).strip().matches("(.*!)?(\\$?[A-Z]+)[$\\d]*:\\2[$\\d]*|[^\\[]+\\[[^\\[]+]");
    }

    /** LibreOffice has {@code XLOOKUP} only since 24.8. Unlike {@code MATCH}, it knows no wildcards by default. */
    private static String lookup(List<String> arguments) {
        String key = arguments.get(0);
        String escaped = "SUBSTITUTE(SUBSTITUTE(SUBSTITUTE(" + key + ",\"~\",\"~~\"),\"*\",\"~*\"),\"?\",\"~?\")";
        String row = "MATCH(IF(ISTEXT(" + key + ")," + escaped + "," + key + ")," + arguments.get(1) + ",0)";
        String found = "INDEX(" + arguments.get(2) + "," + row + ")";
        return arguments.size() == 3 || arguments.get(3).isBlank()
                ? found
                : "IF(ISNA(" + row + ")," + arguments.get(3) + "," + found + ")";
    }

    /** One template may serve both languages, and a bound in the other's spelling would match nothing. */
    private static String criterion(String argument) {
        String text = FormulaText.literal(argument).orElse("");
        Matcher decimal = DECIMAL.matcher(text);
        if (decimal.matches()) {
            return decimal.replaceFirst("\"$1\"&$2.$3");
        }
        Matcher day = DAY.matcher(text);
        return day.matches() ? day.replaceFirst("\"$1\"&DATE($4,$3,$2)") : argument;
    }

    private String formats(String argument) {
        return FormulaText.literal(argument)
                .or(() -> textAt(argument.strip()))
                .map(format -> FormulaText.quoted(format(format)))
                .orElse(argument);
    }

    private Optional<String> textAt(String reference) {
        return Optional.of(reference)
                .filter(text -> text.matches("\\$?[A-Z]{1,3}\\$?\\d{1,7}"))
                .map(CellReference::new)
                .map(place -> SheetUtil.getCell(sheet, place.getRow(), place.getCol()))
                .filter(cell -> cell.getCellType() == CellType.STRING)
                .map(Cell::getStringCellValue);
    }

    private String format(String format) {
        if (format.replaceAll(VERBATIM, "").matches("[^:]*[#0].*")) {
            return DIGITS.matcher(format).replaceAll(digits -> Matcher.quoteReplacement(separators(digits.group())));
        }
        // FC19 is Russian with months in the genitive, which LibreOffice chooses itself after a day.
        return WORD.matcher(format.replaceAll("(?i)\\[\\$-(FC19|F419|ru-RU[^\\]]*)]", "[\\$-419]"))
                .replaceAll(word -> Matcher.quoteReplacement(dateCodes(word.group())));
    }

    private String separators(String digits) {
        boolean isEnglish = digits.matches("(#+,[#0]{3}|[#0]+)(\\.[#0]+)?");
        if (!isEnglish && !digits.matches("([#0]+(\\h[#0]{3})+|[#0]+)(,[#0]+)?")) {
            // In Russian, a bare space would group the digits of a code, and before a unit divide by 1,000.
            return digits.matches(VERBATIM) ? digits : digits.replaceAll("\\h", "\\\\ ");
        }
        String english = isEnglish ? digits : digits.replace(',', '.').replaceAll("\\h", ",");
        return isRussian ? english.replace(',', '\u00A0').replace('.', ',') : english;
    }

    /** A single "г" abbreviates the word for year. */
    private static String dateCodes(String word) {
        if (word.equals("г") || !word.matches("(?iu)[" + RUSSIAN_CODES + "]+")) {
            return word;
        }
        if (word.endsWith("Гг")) {
            return dateCodes(word.substring(0, word.length() - 1)) + "г";
        }
        return word.toLowerCase(Locale.ROOT)
                .chars()
                .mapToObj(code -> String.valueOf(ENGLISH_CODES.charAt(RUSSIAN_CODES.indexOf(code))))
                .collect(Collectors.joining());
    }
}
