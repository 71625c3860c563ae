package io.landfall.audit;

import io.landfall.audit.LeftLine.Verdict;
import io.landfall.format.record.Row;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Finds the lines whose figures are not those of the table: titles, headers, and other tables with a header of their own. */
final class Surroundings {

    private static final int FIRST_YEAR = 1900;
    private static final int LAST_YEAR = 2100;
    private static final int MIN_TITLE = 8;

    private final List<Field> fields;
    private final ReadRows rows;
    private final List<LeftLine> lines;

    /** The index of the header's last line with words; -1 if there is none. */
    private final int header;

    Surroundings(List<Field> fields, ReadRows rows, List<LeftLine> lines) {
        this.fields = fields;
        this.rows = rows;
        this.lines = lines;
        this.header = IntStream.range(0, lines.size())
                .takeWhile(at -> lines.get(at).place == 0)
                .filter(at -> isOwnHeader(lines.get(at).row) || (isHeader(lines.get(at)) && !hasOwnHeaderAbove(at)))
                .max()
                .orElse(-1);
    }

    private boolean hasOwnHeaderAbove(int at) {
        return lines.stream().limit(at).limit(Audit.MAX_COMPARED_ROWS).anyMatch(line -> isOwnHeader(line.row));
    }

    /** Whether most of its cells are in the names that the contract gives their fields. */
    private boolean isOwnHeader(Row row) {
        long names = IntStream.range(0, Math.min(row.size(), fields.size()))
                .filter(field -> isName(row, field))
                .count();
        return names >= Math.min(2, fields.size()) && 2 * names > row.filled();
    }

    private boolean isName(Row row, int field) {
        return Cells.isPartOf(row.text(field), fields.get(field).name());
    }

    /** Whether it has several different words, one of them where rows have figures, and no figures but years. */
    private boolean isHeader(LeftLine line) {
        return Set.copyOf(line.row.texts()).size() > 1
                && (line.stated().findAny().isEmpty()
                        ? IntStream.of(rows.figureFields).anyMatch(field -> Cells.isWord(line.row, field))
                        : hasCaptions(line));
    }

    /** Whether its figures are years or the numbers of the columns. */
    private boolean hasCaptions(LeftLine line) {
        double[] figures =
                line.stated().mapToDouble(column -> line.figures[column]).toArray();
        boolean areNear = figures.length == 1
                ? line.row.filled() == 1
                : IntStream.range(1, figures.length).allMatch(at -> Math.abs(figures[at] - figures[at - 1]) <= 10);
        boolean areYears = areNear
                && line.stated().allMatch(column -> isYear(line.figures[column]) && !hasYears(column))
                && (line.isUnlike || DoubleStream.of(figures).distinct().count() > 2);
        List<Double> all = IntStream.range(0, line.row.size())
                .mapToObj(field -> Cells.value(line.row, field, "."))
                .flatMap(Optional::stream)
                .map(value -> value.abs().doubleValue())
                .toList();
        boolean count = all.size() > (line.row.filled() == all.size() ? 1 : 3)
                && all.get(0) <= 3
                && 4
                                * IntStream.range(1, all.size())
                                        .filter(at -> all.get(at) == all.get(at - 1) + 1)
                                        .count()
                        >= 3L * (all.size() - 1);
        return areYears || count;
    }

    /** A form gives letters to the columns that name its lines, and numbers the others: "A, B, 7, 8". */
    private static boolean numbersColumnsBehindLetters(LeftLine line) {
        List<String> cells = line.row.texts();
        List<String> numbers =
                cells.stream().dropWhile(text -> text.matches("[АБВГДABC]")).toList();
        return line.place == 0
                && numbers.size() < cells.size()
                && numbers.stream().allMatch(text -> text.matches("\\d{1,3}"))
                && IntStream.range(1, numbers.size())
                        .allMatch(at -> Integer.parseInt(numbers.get(at)) == Integer.parseInt(numbers.get(at - 1)) + 1);
    }

    /** A heading may have a number to the left of its name, where rows have theirs. */
    private boolean isNumberedHeading(LeftLine line) {
        return line.isUnlike
                && line.look.marks().bold()
                && line.place < rows.slots()
                && line.row.filled() == 2
                && line.stated()
                        .allMatch(column ->
                                rows.figureFields[column] < line.look.names().nextSetBit(0));
    }

    /** The spare lines of a form have only their running numbers. */
    private boolean hasOnlyItsNumber(LeftLine line) {
        return line.row.filled() == 1
                && line.figures[0] > 0
                && line.place > 0
                && rows.figures()[0][0] == 1
                && rows.figures()[0][line.place - 1] == line.place
                && line.figures[0] > line.place
                && line.place == rows.slots();
    }

    /** A program that numbers all lines also numbers a header's second line, which has different words where rows have figures. */
    private boolean isNumberedHeader(LeftLine line) {
        return line.place == 0
                && line.stated().allMatch(column -> column == 0)
                && rows.slots() > 1
                && IntStream.of(0, 1).allMatch(slot -> rows.figures()[0][slot] == line.figures[0] + slot + 1)
                && IntStream.of(rows.figureFields)
                                .filter(field -> Cells.isWord(line.row, field))
                                .mapToObj(line.row::text)
                                .distinct()
                                .count()
                        > 1;
    }

    private boolean hasYears(int column) {
        return 2
                        * Arrays.stream(rows.figures()[column], 0, rows.slots())
                                .limit(50)
                                .filter(Surroundings::isYear)
                                .count()
                > Math.min(50, rows.slots());
    }

    private static boolean isYear(double figure) {
        return figure >= FIRST_YEAR && figure <= LAST_YEAR && figure == Math.rint(figure);
    }

    /** Before any proof: the header, its repetitions, and lines of years or column numbers. */
    void findHeaders() {
        Set<List<String>> above = new HashSet<>();
        Set<String> titles = new HashSet<>();
        for (int at = 0; at < lines.size(); at++) {
            LeftLine line = lines.get(at);
            if (line.is(Verdict.OPEN)
                    && (at == header
                            || above.contains(line.row.texts())
                            || (line.isUnlike
                                    && line.look.label() == TotalLabel.NONE
                                    && at > header
                                    && titles.contains(Cells.words(line.row)))
                            || hasCaptions(line)
                            || numbersColumnsBehindLetters(line)
                            || hasOnlyItsNumber(line)
                            || isNumberedHeader(line)
                            || isNumberedHeading(line)
                            || isOwnHeader(line.row)
                            || (line.place == 0
                                    && line.stated()
                                            .allMatch(column -> isName(line.row, rows.figureFields[column]))))) {
                line.verdict = Verdict.HEADING;
            }
            if (line.place == 0 && (at <= header ? line.isUnlike : line.is(Verdict.HEADING))) {
                above.add(line.row.texts());
            }
            if (at < header && line.isUnlike && Cells.words(line.row).length() > MIN_TITLE) {
                titles.add(Cells.words(line.row)); // each page repeats it with another number
            }
        }
    }

    /** After the proofs: what is still open above the header, or below another header at the end. A line that fills the fields as a row does stays open. */
    void findOtherTables() {
        Optional<Row> other = Optional.empty();
        for (int at = 0; at < lines.size(); at++) {
            LeftLine line = lines.get(at);
            boolean isOutside = at < header || (line.place == rows.slots() && at > header);
            boolean isApart = line.isAfterGap || (at > 0 && lines.get(at - 1).place == line.place);
            if (!isOutside || isOwnHeader(line.row)) {
                other = Optional.empty();
            } else if (isApart && isHeader(line)) {
                other = Optional.of(other.filter(wider -> wider.filled() > line.row.filled())
                        .orElse(line.row));
            } else if (line.is(Verdict.OPEN)
                    && other.filter(names -> heads(names, line.row)).isPresent()
                    && !fillsARow(line)) {
                line.verdict = Verdict.OTHER_TABLE;
            } else if (line.is(Verdict.OPEN)
                    && at < header
                    && (!(fillsARow(line) || isNameWithAmount(at)) || isPeriod(line) || hasCodes(at))) {
                line.verdict = Verdict.HEADING;
            }
        }
    }

    /** Whether a line of the title, or one of the two above it, names a register or a contact: «ОКПО», "Phone". */
    private boolean hasCodes(int at) {
        return lines.subList(Math.max(0, at - 2), at + 1).stream()
                        .flatMap(line -> line.row.texts().stream())
                        .anyMatch(text -> Vocabulary.occursIn(Meaning.REGISTER, text)
                                || Vocabulary.occursIn(Meaning.CONTACT_DETAIL, text))
                && !hasOwnHeaderAbove(at)
                && hasOwnHeaderAbove(header + 1);
    }

    /** A printed form has a cell for each part of its period: «за | январь | 20 | 27 | г.». */
    private static boolean isPeriod(LeftLine line) {
        String words = Vocabulary.wordsOf(String.join(" ", line.row.texts()));
        return Vocabulary.occursIn(Meaning.COVERED, words)
                && (Vocabulary.occursIn(Meaning.DATE_PART, words)
                        || Arrays.stream(words.split(" ", -1)).anyMatch(word -> Vocabulary.month(word) > 0))
                && line.stated()
                        .mapToDouble(column -> line.figures[column])
                        .allMatch(figure -> figure > 0 && figure <= LAST_YEAR && figure == Math.rint(figure))
                && String.join(" ", line.row.texts()).matches("(?s).*(?<!\\d)20 ?\\d ?\\d(?!\\d).*");
    }

    /** Whether a header has a name above most cells of a line. The first column often has none. */
    private static boolean heads(Row names, Row line) {
        long unnamed = IntStream.range(1, line.size())
                .filter(field -> !line.isBlank(field) && names.isBlank(field))
                .count();
        return 3 * unnamed < line.filled();
    }

    /** A title such as "Account: 4711" may have a number where rows have one. */
    private boolean fillsARow(LeftLine line) {
        return mayBeRow(line) && line.row.filled() > 2 && 3L * line.row.filled() > 2 * readFields();
    }

    /** In a table of two columns, only a colon or an empty line before the header distinguishes such a title from a row. */
    private boolean isNameWithAmount(int at) {
        LeftLine line = lines.get(at);
        return readFields() == 2
                && line.row.filled() == 2
                && mayBeRow(line)
                && line.stated()
                        .anyMatch(
                                column -> fields.get(rows.figureFields[column]).amount() >= 0)
                && !line.row.texts().getFirst().endsWith(":")
                && lines.subList(at + 1, header + 1).stream().noneMatch(below -> below.isAfterGap);
    }

    /** Without any rows, all lines are unlike them. */
    private boolean mayBeRow(LeftLine line) {
        return rows.count() == 0 ? !line.isCalledDerived : !line.isUnlike;
    }

    private long readFields() {
        return fields.stream()
                .filter(field -> field.type() != Field.Type.UNREAD)
                .count();
    }

    /** Whether a line is below the header. */
    boolean isInBody(int at) {
        return at > header;
    }

    /** The fields that have a name in a line of the header. */
    boolean isNamed(int field) {
        return lines.stream()
                .takeWhile(line -> line.place == 0)
                .skip(Math.max(0, header - 2))
                .anyMatch(line -> !line.row.isBlank(field));
    }
}
