package io.landfall.contract.dataset;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The CSV dialect of the dataset's files ({@code customProperties: landfall.csv}). Options for values and the header
 * also apply to XLSX sheets.
 *
 * @param charset Java charset name, {@code UTF-8} by default, or {@link #FIND_CHARSET}; byte order marks are skipped,
 *     and a UTF-16 mark overrides this option
 * @param delimiter one character between fields, {@code ,} by default
 * @param quote the quote character, {@code "} by default; {@link #NONE}: quotes are ordinary text
 * @param escape character that escapes the next one; {@link #NONE}: a quote is escaped by doubling it
 * @param comment first character of comment lines; {@link #NONE}: there are no comments
 * @param header the lines before the first row
 * @param decimalSeparator {@code .} by default
 * @param thousandsSeparator ignored in numbers; {@link #NONE} by default
 * @param numberSymbols texts that may stand before or behind a number and are ignored, such as {@code $} and {@code %}; a
 *     minus among them may stand behind a number and makes it negative
 * @param nullWords strings that mean a missing value, besides the empty field
 * @param trailer the last record, if it is not a data row
 */
public record CsvDialect(
        String charset,
        char delimiter,
        char quote,
        char escape,
        char comment,
        HeaderLayout header,
        char decimalSeparator,
        char thousandsSeparator,
        List<String> numberSymbols,
        List<String> nullWords,
        Optional<Trailer> trailer) {

    /** The character is not used. */
    public static final char NONE = '\0';

    /** The charset is detected from the file. If detection is ambiguous, the file fails. */
    public static final String FIND_CHARSET = "auto";

    /** Comma, double quote, UTF-8, a header in the first line. */
    public static final CsvDialect DEFAULT = of("UTF-8", ',', '"', 0, '.', List.of());

    public CsvDialect {
        numberSymbols = List.copyOf(numberSymbols);
        nullWords = List.copyOf(nullWords);
    }

    /** The same with other lines before the first row and behind the last. */
    public CsvDialect around(HeaderLayout before, Optional<Trailer> behind) {
        return new CsvDialect(
                charset,
                delimiter,
                quote,
                escape,
                comment,
                before,
                decimalSeparator,
                thousandsSeparator,
                numberSymbols,
                nullWords,
                behind);
    }

    /** A dialect without symbols around numbers. */
    public CsvDialect(
            String charset,
            char delimiter,
            char quote,
            char escape,
            char comment,
            HeaderLayout header,
            char decimalSeparator,
            char thousandsSeparator,
            List<String> nullWords,
            Optional<Trailer> trailer) {
        this(
                charset,
                delimiter,
                quote,
                escape,
                comment,
                header,
                decimalSeparator,
                thousandsSeparator,
                List.of(),
                nullWords,
                trailer);
    }

    /** A dialect with defaults for everything else. */
    public static CsvDialect of(
            String charset, char delimiter, char quote, int skipLines, char decimalSeparator, List<String> nullWords) {
        return new CsvDialect(
                charset,
                delimiter,
                quote,
                NONE,
                NONE,
                new HeaderLayout(true, skipLines, false, List.of()),
                decimalSeparator,
                NONE,
                nullWords,
                Optional.empty());
    }

    /** The same dialect with other characters between and around fields. */
    public CsvDialect withSigns(char between, char around, char escaping) {
        return new CsvDialect(
                charset,
                between,
                around,
                escaping,
                comment,
                header,
                decimalSeparator,
                thousandsSeparator,
                numberSymbols,
                nullWords,
                trailer);
    }

    public CsvDialect withValues(char decimal, char thousands, List<String> symbols, List<String> missing) {
        return new CsvDialect(
                charset, delimiter, quote, escape, comment, header, decimal, thousands, symbols, missing, trailer);
    }

    /** The same dialect with another charset. */
    public CsvDialect in(String otherCharset) {
        return new CsvDialect(
                otherCharset,
                delimiter,
                quote,
                escape,
                comment,
                header,
                decimalSeparator,
                thousandsSeparator,
                numberSymbols,
                nullWords,
                trailer);
    }

    /**
     * The lines before the first row.
     *
     * @param present whether a line names the columns; if not, columns are found by position
     * @param skipLines lines to skip before the header, 0 by default
     * @param unitsLine whether the record after the header holds units and is skipped
     * @param rename replacements that are applied to the header's names, in order
     */
    public record HeaderLayout(boolean present, int skipLines, boolean unitsLine, List<Replacement> rename) {
        public HeaderLayout {
            rename = List.copyOf(rename);
        }

        /** The function that applies all replacements to a header name. */
        public UnaryOperator<String> renaming() {
            List<Pattern> patterns =
                    rename.stream().map(each -> Pattern.compile(each.pattern())).toList();
            return text -> {
                String renamed = text;
                for (int i = 0; i < patterns.size(); i++) {
                    renamed = patterns.get(i)
                            .matcher(renamed)
                            .replaceAll(rename.get(i).replacement());
                }
                return renamed.strip();
            };
        }
    }

    /**
     * A replacement in header names.
     *
     * @param pattern regular expression (RE2), every match is replaced
     * @param replacement replacement; {@code $1} is the first group
     */
    public record Replacement(String pattern, String replacement) {}

    /**
     * The last record of every file. It is not a row; it proves that the file is complete.
     *
     * @param prefix text at its start
     * @param rowsField number of the field (from 1) with the row count; 0: none
     */
    public record Trailer(String prefix, int rowsField) {}
}
