package io.landfall.engine.layout.header;

import io.landfall.engine.layout.header.HeaderHistory.Field;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares sample values of two columns. Small counts and yes or no are in so many columns that they say nothing. */
final class SimilarValues {
    private static final int MAX_EXAMINED = 30;
    private static final int MIN_DIGITS = 3;
    private static final double MAX_LIKE_RATIO = 3;
    private static final double MIN_OTHER_RATIO = 20;

    /** Round amounts and prices such as 9.99 recur by chance. */
    private static final Pattern CENTS = Pattern.compile("[.,]\\d[1-46-8]$");

    private final CellKind kind;

    /** Codes may be text in one file and numbers in another. */
    private final boolean mayBeCodes;

    private final Set<String> distinctive;
    private final boolean isUnknown;

    /** The median of the numbers other than 0; NaN if there are none. */
    private final double size;

    SimilarValues(Field field) {
        List<String> values = field.values().stream()
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
        this.kind = field.kind();
        this.mayBeCodes = kind == CellKind.TEXT
                ? kindOf(values) == CellKind.NUMBER
                : values.stream().anyMatch(value -> value.matches("0\\d+"));
        this.distinctive = distinctive(values);
        this.isUnknown = values.isEmpty();
        double[] sizes = values.stream()
                .limit(MAX_EXAMINED)
                .flatMap(value -> WrittenNumber.of(value).stream())
                .flatMap(number -> number.value(".").or(() -> number.value(",")).stream())
                .mapToDouble(number -> number.abs().doubleValue())
                .filter(number -> number > 0)
                .sorted()
                .toArray();
        this.size = sizes.length == 0 ? Double.NaN : sizes[sizes.length / 2];
    }

    /** The kind of most of the first values. */
    static CellKind kindOf(List<String> values) {
        Map<CellKind, Integer> counts = new EnumMap<>(CellKind.class);
        values.stream()
                .map(value -> CellKind.of(value.strip()))
                .filter(kind -> kind != CellKind.EMPTY)
                .limit(MAX_EXAMINED)
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(CellKind.EMPTY);
    }

    private static Set<String> distinctive(Collection<String> values) {
        return values.stream()
                .filter(value -> value.chars().anyMatch(Character::isLetter)
                        ? !Vocabulary.is(Meaning.YES, value)
                                && !Vocabulary.is(Meaning.NO, value)
                                && !Vocabulary.isMissing(value)
                        : value.replaceFirst("[.,]0+$", "")
                                        .replaceAll("\\D", "")
                                        .length()
                                >= MIN_DIGITS)
                .collect(Collectors.toSet());
    }

    private long sharedAmounts(SimilarValues other) {
        return distinctive.stream()
                .filter(other.distinctive::contains)
                .filter(CENTS.asPredicate())
                .count();
    }

    Likeness likeness(SimilarValues other) {
        long shared = distinctive.stream().filter(other.distinctive::contains).count();
        int half = (Math.min(distinctive.size(), other.distinctive.size()) + 1) / 2;
        if (shared >= Math.max(2, half)) {
            return Likeness.SAME_VALUES;
        }
        if (kind == CellKind.EMPTY || other.kind == CellKind.EMPTY) {
            return Likeness.NONE;
        }
        if (kind != other.kind
                && !((mayBeCodes || other.mayBeCodes) && kind != CellKind.TIME && other.kind != CellKind.TIME)) {
            return Likeness.OTHER_KIND;
        }
        boolean areNumbers = kind == CellKind.NUMBER && other.kind == CellKind.NUMBER;
        if (areNumbers && sharedAmounts(other) >= Math.max(2, half / 5)) {
            return Likeness.RECURRING_AMOUNTS;
        }
        double ratio = Math.max(size / other.size, other.size / size);
        if (areNumbers && ratio > MIN_OTHER_RATIO) {
            return Likeness.OTHER_SIZE;
        }
        if ((distinctive.isEmpty() && !isUnknown) || (other.distinctive.isEmpty() && !other.isUnknown)) {
            return Likeness.SAME_KIND;
        }
        if (isUnknown || other.isUnknown) {
            return Likeness.PLAUSIBLE;
        }
        return kind == CellKind.TIME || (areNumbers ? ratio <= MAX_LIKE_RATIO : shared >= half)
                ? Likeness.LIKE_VALUES
                : Likeness.SAME_KIND;
    }
}
