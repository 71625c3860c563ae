package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.title.Labels;
import io.landfall.reading.title.Title;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises the rows and tables of a form whose numbers are no figures: codes in registers, contacts, and the parts of a date. */
final class Particulars {

    /** "Phone" may also head a count of calls, which is shorter than a telephone number, or an amount with decimals. */
    private static final Pattern CONTACT_NUMBER = Pattern.compile("\\+?\\d{6,}");

    private static final Pattern WORDS = Pattern.compile("(?s).*(\\p{L}{2}|\\d-\\d\\d-\\d).*");

    /** A year, a code with a leading zero, or a telephone number with its area code. */
    private static final Pattern NO_FIGURE = Pattern.compile("(19|20)\\d\\d|0\\d+|\\+?\\d{10,}");

    private static final int MAX_PREPOSITION_LENGTH = 3;

    private static final List<Meaning> BEFORE_NO_FIGURE =
            List.of(Meaning.CODE, Meaning.ITEM, Meaning.PERIOD, Meaning.DATE_PART, Meaning.FOOTNOTE);

    private Particulars() {}

    /**
     * The labels of the numbers of a row that are no particulars. A label stands to the left, or above a row without words.
     *
     * @param near the rows around it, in their order
     * @param taken further numbers that are no figures
     */
    static List<String> labelsOfFigures(Row row, List<Row> near, Set<String> taken) {
        if (PartRows.isSignature(row) || Title.isSplitDate(row)) {
            return List.of();
        }
        boolean hasWords = PartRows.label(row) >= 0;
        return PartRows.fields(row, CellKind.NUMBER)
                .filter(field -> !NO_FIGURE.matcher(row.text(field)).matches() && !taken.contains(row.text(field)))
                .filter(field -> near.stream().noneMatch(other -> namesDetail(other, field)))
                .mapToObj(field -> hasWords ? labelOf(row, field) : textAbove(row, near, field))
                .filter(Particulars::mayNameFigure)
                .toList();
    }

    /** Such as the header «Код по ОКПО» above a number, or the caption «(номер телефона)» below it. */
    private static boolean namesDetail(Row row, int field) {
        return isDetail(row.text(field)) && !PartRows.isLine(row);
    }

    private static String textAbove(Row row, List<Row> near, int field) {
        return near.stream()
                .filter(upper -> upper.line() == row.line() - 1 && !PartRows.isSignature(upper))
                .filter(upper -> !upper.isBlank(field))
                .map(upper -> upper.text(field))
                .findFirst()
                .orElse("");
    }

    /** "Order no", «от» and "Page" are followed by no figure, nor is a month. */
    private static boolean mayNameFigure(String label) {
        String words = Vocabulary.wordsOf(label);
        return words.length() > MAX_PREPOSITION_LENGTH
                && !label.contains("№")
                && !isDetail(label)
                && Vocabulary.month(words) == 0
                && !Vocabulary.occursIn(Meaning.REGISTER, label)
                && !Vocabulary.is(Meaning.ITEM, words.replaceFirst(".* ", ""))
                && BEFORE_NO_FIGURE.stream().noneMatch(meaning -> Vocabulary.starts(meaning, label));
    }

    /** Whether all numbers of a row are parts of a date, or follow a label such as «ИНН». */
    static boolean areAllOf(Row row) {
        return PartRows.isLine(row)
                && (Title.isSplitDate(row)
                        || PartRows.fields(row, CellKind.NUMBER)
                                .allMatch(field -> Labels.isOfCode(labelOf(row, field))));
    }

    /** Whether a row is the header of codes. The row below it often has no label, so that they are no table. */
    static boolean isHeader(Row row) {
        return PartRows.fields(row, CellKind.NUMBER).findAny().isEmpty()
                && row.texts().stream().filter(Labels::isOfCode).count() > 1;
    }

    /** Whether a row below a table begins the particulars. */
    static boolean beginWith(Row row) {
        String first = row.texts().get(0);
        return areAllOf(row)
                || isHeader(row)
                || (!PartRows.isLine(row) && (isDetail(first) || Labels.isOfSender(first)));
    }

    /** Whether a table has particulars and no place for figures. */
    static boolean areAllOf(FormPart part) {
        List<Integer> naming = part.naming();
        List<Integer> fields =
                part.fields().stream().filter(field -> !naming.contains(field)).toList();
        List<String> names = part.names();
        List<Row> rows = part.body().stream().filter(row -> row.filled() > 1).toList();
        boolean byColumns = fields.stream().anyMatch(field -> isDetail(names.get(field)))
                && fields.stream().allMatch(field -> isColumnOfDetails(names.get(field), rows, field));
        boolean byRows = rows.stream().anyMatch(row -> areAllOf(row) || isDetail(row.text(part.label())))
                && rows.stream().allMatch(row -> areAllOf(row) || isRowOfDetails(row, naming));
        return byColumns || byRows;
    }

    private static boolean isColumnOfDetails(String header, List<Row> rows, int field) {
        return rows.stream().allMatch(row -> hasNoFigure(row, field, header))
                && (isDetail(header) || rows.stream().anyMatch(row -> hasWords(row, field)));
    }

    private static boolean isRowOfDetails(Row row, List<Integer> naming) {
        List<Integer> fields = IntStream.range(0, row.size())
                .filter(field -> !naming.contains(field))
                .boxed()
                .toList();
        // Costs of the telephone may have six digits too, so a line needs the length of a number with its area code.
        return fields.stream()
                        .allMatch(field -> CellKind.of(row, field) != CellKind.NUMBER
                                || (hasNoFigure(row, field, labelOf(row, field))
                                        && (Labels.isOfCode(labelOf(row, field))
                                                || row.text(field).length() >= 10)))
                && (isDetail(row.texts().get(0))
                        || isDetail(row.text(naming.get(0)))
                        || fields.stream().anyMatch(field -> hasWords(row, field)));
    }

    private static boolean hasNoFigure(Row row, int field, String label) {
        return CellKind.of(row, field) != CellKind.NUMBER
                || Labels.isOfCode(label)
                || (Labels.isOfContact(label)
                        && CONTACT_NUMBER.matcher(row.text(field)).matches());
    }

    private static boolean hasWords(Row row, int field) {
        return CellKind.amongFigures(row, field) == CellKind.TEXT
                && WORDS.matcher(row.text(field)).matches();
    }

    private static boolean isDetail(String label) {
        return Labels.isOfCode(label) || Labels.isOfContact(label);
    }

    /** The nearest text to the left. */
    private static String labelOf(Row row, int field) {
        return PartRows.fields(row, CellKind.TEXT)
                .filter(left -> left < field)
                .mapToObj(row::text)
                .reduce((first, last) -> last)
                .orElse("");
    }
}
