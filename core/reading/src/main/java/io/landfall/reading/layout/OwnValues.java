package io.landfall.reading.layout;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Remarks;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The constraints on filling a field from above. Its values belong to their own rows if they identify them, as the codes of products
 * do, or if filling would pair values that the table keeps apart, such as a province of one country with another country.
 */
final class OwnValues {
    /** Fewer values may be the kinds of a group's further lines, such as "fee" and "tax". */
    private static final int MIN_DIFFERENT = 3;

    private final List<Row> rows;
    private final List<String> names;
    private final int field;
    private final List<Row> heads;
    private final List<Row> blanks;

    private OwnValues(List<Row> rows, List<String> names, int field) {
        this.rows = rows;
        this.names = names;
        this.field = field;
        this.heads = rows.stream().filter(row -> !row.isBlank(field)).toList();
        this.blanks = rows.stream().filter(row -> row.isBlank(field)).toList();
    }

    /** Whether the empty cells of a field must stay empty. The first row has a value there. */
    static boolean areIn(List<Row> rows, List<String> names, int field) {
        OwnValues values = new OwnValues(rows, names, field);
        return CellKind.of(rows.get(0), field) != CellKind.TIME && (values.identifyRows() || values.areKeptApart());
    }

    /** The number of a document is no identifier of a row: it has several rows, or its date and name are written once too. */
    private boolean identifyRows() {
        String name = names.get(field);
        boolean isCalledCode = Vocabulary.occursIn(Meaning.CODE, name);
        boolean areCodes = isCalledCode || heads.stream().allMatch(row -> isLikeCode(row.text(field)));
        if (!areCodes || others().anyMatch(other -> isWrittenAlongside(other) && !isCode(other))) {
            return false;
        }
        boolean isHabitAbsent = IntStream.range(0, field).anyMatch(this::repeatsInEachRow);
        return (blanks.size() < heads.size() || (isCalledCode && isHabitAbsent))
                && others().anyMatch(this::namesWhatItIdentifies);
    }

    private static boolean isLikeCode(String text) {
        return text.matches("\\S*\\d{4}\\S*") && !text.matches("(19|20)\\d\\d");
    }

    private boolean isCode(int other) {
        return Vocabulary.occursIn(Meaning.CODE, names.get(other));
    }

    private boolean isWrittenAlongside(int other) {
        return blanks.stream().allMatch(row -> row.isBlank(other))
                && 2 * heads.stream().filter(row -> !row.isBlank(other)).count() > heads.size();
    }

    private boolean repeatsInEachRow(int other) {
        return isText(other) && 2 * counts(rows, other).size() <= heads.size();
    }

    /** Each code has one name and each name one code, and the rows without a code have other names. */
    private boolean namesWhatItIdentifies(int other) {
        Map<String, Long> named = counts(heads, other);
        long pairs = heads.stream()
                .map(row -> List.of(row.text(field), row.text(other)))
                .distinct()
                .count();
        return isText(other)
                && isNearly(named.size(), pairs)
                && isNearly(counts(heads, field).size(), pairs)
                && areNew(named, other);
    }

    /**
     * Whether the next text has some values only beside a value of this field, and others never. In a list of quarters by region, the
     * first quarter is such a value too, but there all groups go on alike.
     */
    private boolean areKeptApart() {
        int next = others().filter(other -> other > field && !isWrittenAlongside(other))
                .findFirst()
                .orElse(field);
        if (next == field || !isText(next) || 2 * labelled() > heads.size()) {
            return false;
        }
        Map<String, Long> beside = counts(heads, next);
        Map<String, Long> apart = counts(blanks, next);
        long recurring = beside.values().stream()
                .filter(count -> count >= MIN_DIFFERENT)
                .mapToLong(Long::longValue)
                .sum();
        long groups = IntStream.range(1, rows.size())
                .filter(at -> rows.get(at).isBlank(field) && !rows.get(at - 1).isBlank(field))
                .count();
        return 2 * recurring >= heads.size()
                && apart.size() >= MIN_DIFFERENT
                && areNew(beside, next)
                && (isNearly(apart.size(), blanks.size()) || 2 * groups <= heads.size());
    }

    /** A group may begin with its total. */
    private long labelled() {
        return heads.stream().filter(row -> Remarks.labelField(row) > field).count();
    }

    /** Whether the rows with an empty cell have other values in a field than the known ones. */
    private boolean areNew(Map<String, Long> known, int other) {
        return isNearly(
                blanks.stream()
                        .filter(row -> !known.containsKey(row.text(other)))
                        .count(),
                blanks.size());
    }

    private boolean isText(int other) {
        return isNearly(
                rows.stream()
                        .filter(row -> CellKind.of(row, other) == CellKind.TEXT)
                        .count(),
                rows.size());
    }

    private IntStream others() {
        return IntStream.range(0, Math.min(names.size(), WrittenOnce.MAX_FIELDS + 1))
                .filter(other -> other != field);
    }

    private static boolean isNearly(long part, long whole) {
        return 10 * part >= 9 * whole;
    }

    private static Map<String, Long> counts(List<Row> some, int field) {
        return some.stream().collect(Collectors.groupingBy(row -> row.text(field), Collectors.counting()));
    }
}
