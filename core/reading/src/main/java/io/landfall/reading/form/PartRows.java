package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.UnitRows;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What one row on a sheet of a form may be. Its fields are the columns of the sheet. */
final class PartRows {

    private static final Pattern LETTER = Pattern.compile("[АБВГДABC]");
    private static final Pattern ORDINAL = Pattern.compile("(?s)(\\d{1,2}(\\.\\d{1,2})?|[IVX]{1,5})[.)]\\s+\\p{L}.*");
    private static final Pattern WORD = Pattern.compile("\\p{L}{2}");
    private static final Pattern TABLE_NUMBER = Pattern.compile("\\(\\d{4}\\)(?=\\s|$)");
    private static final Pattern COLUMN_WORD = Pattern.compile("(?iu)^гр\\.? ?(?=\\d)");
    private static final List<String> FIRST_NUMBERS = List.of("1", "2", "3");
    private static final Pattern BREAK = Pattern.compile("(?U)[\\s.\\u00ad-]+");
    private static final Set<String> LINE_CODE_HEADERS = Stream.of(Meaning.LINE_CODE, Meaning.LINE_NUMBER)
            .flatMap(meaning -> Vocabulary.of(meaning).stream())
            .map(PartRows::unbroken)
            .filter(header -> !header.isEmpty())
            .collect(Collectors.toUnmodifiableSet());

    private PartRows() {}

    /** The field of its first words, or -1. */
    static int label(Row row) {
        return fields(row, CellKind.TEXT)
                .filter(field -> WORD.matcher(row.text(field)).find())
                .findFirst()
                .orElse(-1);
    }

    static IntStream fields(Row row, CellKind kind) {
        return IntStream.range(0, row.size()).filter(field -> !row.isBlank(field) && CellKind.of(row, field) == kind);
    }

    /** Whether it has a label and a code or a figure. The years in a header are neither. */
    static boolean isLine(Row row) {
        List<String> numbers = fields(row, CellKind.NUMBER).mapToObj(row::text).toList();
        return !numbers.isEmpty()
                && !(hasTableNumber(row) && numbers.equals(row.texts().subList(0, 1)))
                && !isNumbering(row)
                && label(row) >= 0
                && !(namesLines(row)
                        && numbers.stream().allMatch(text -> text.matches("(19|20)\\d\\d"))
                        && (numbers.size() > 1 || row.filled() > 2 + numbers.size()));
    }

    /** Whether it numbers the columns. A table that goes on with further columns goes on with their numbers. */
    static boolean isNumbering(Row row) {
        List<String> cells = row.texts();
        // A note in the margin may stand beside it.
        boolean hasNote = Collections.indexOfSubList(cells, FIRST_NUMBERS) == 0 && label(row) >= 0;
        List<String> numbers = cells.subList(0, cells.size() - (hasNote ? 1 : 0)).stream()
                .dropWhile(LETTER.asMatchPredicate())
                .map(text -> COLUMN_WORD.matcher(text).replaceFirst(""))
                .toList();
        return UnitRows.isNumbering(row)
                || (!numbers.isEmpty()
                        && !numbers.equals(cells)
                        && numbers.stream().allMatch(text -> text.matches("\\d{1,3}"))
                        && IntStream.range(1, numbers.size())
                                .allMatch(at -> Integer.parseInt(numbers.get(at))
                                        == Integer.parseInt(numbers.get(at - 1)) + 1));
    }

    /** Whether it has words above the figures of a line. */
    static boolean isHeaderOf(Row row, Row line) {
        return !isSignature(row)
                && (beginsWithWords(row) || namesLines(row))
                && IntStream.range(label(line) + 1, row.size())
                        .anyMatch(field -> CellKind.amongFigures(row, field) != CellKind.EMPTY
                                && CellKind.amongFigures(line, field) != CellKind.TEXT);
    }

    /** Whether it has the header of the labels or codes of a form. */
    static boolean namesLines(Row row) {
        return row.filled() > 1
                && row.texts().stream()
                        .anyMatch(text -> namesLineCodes(text) || Vocabulary.occursIn(Meaning.INDICATOR, text));
    }

    /** The column of the codes is narrow, so its header may be shortened or broken anywhere: «№ стр.», «N строк и». */
    static boolean namesLineCodes(String header) {
        return Vocabulary.occursIn(Meaning.LINE_CODE, header) || LINE_CODE_HEADERS.contains(unbroken(header));
    }

    private static String unbroken(String header) {
        return BREAK.matcher(header).replaceAll("").toLowerCase(Locale.ROOT);
    }

    static boolean isCaption(String text) {
        return namesSection(text) || ORDINAL.matcher(text).matches();
    }

    /** Whether it begins with a word such as "Section". */
    static boolean namesSection(String text) {
        return Vocabulary.starts(Meaning.SECTION, text);
    }

    /** Whether it begins like "(1001)". Medical forms number their tables and single values so. */
    static boolean hasTableNumber(Row row) {
        return TABLE_NUMBER.matcher(row.texts().get(0)).lookingAt();
    }

    /** The first number such as "(1001)" in a text. */
    static Optional<String> tableNumber(String text) {
        return TABLE_NUMBER.matcher(text).results().map(MatchResult::group).findFirst();
    }

    static boolean isMemo(Row row) {
        return Vocabulary.starts(Meaning.MEMO, row.texts().get(0));
    }

    private static boolean beginsWithWords(Row row) {
        return !Vocabulary.wordsOf(row.texts().get(0)).isEmpty();
    }

    /** Whether its label is only a word such as "Total", which names no value of its own. */
    static boolean isBareTotal(Row row) {
        String label = Vocabulary.wordsOf(row.text(label(row)));
        return Vocabulary.is(Meaning.TOTAL, label)
                || Vocabulary.is(Meaning.SURE_TOTAL, label)
                || Vocabulary.is(Meaning.SUBTOTAL, label);
    }

    /** Whether it begins like a signature, a contact or a footnote. */
    static boolean isSignature(Row row) {
        String first = row.texts().get(0);
        return !namesLines(row)
                && (Vocabulary.starts(Meaning.FOOTNOTE, first) || Vocabulary.starts(Meaning.SIGNED, first));
    }

    /** Whether it is a label with one figure, and perhaps a code and a unit. */
    static boolean isSingleValue(Row row) {
        List<Integer> numbers = fields(row, CellKind.NUMBER).boxed().toList();
        return numbers.size() <= 2 && numbers.get(0) > label(row) && row.filled() <= numbers.size() + 2;
    }

    /** Those of its label, of its code if it has one, and of its figure. */
    static List<Integer> fieldsOfSingleValue(Row row) {
        return IntStream.concat(IntStream.of(label(row)), fields(row, CellKind.NUMBER))
                .boxed()
                .toList();
    }
}
