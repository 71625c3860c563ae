package io.landfall.audit.folder;

import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares sample values of two columns. Small counts and yes or no are in so many columns that they say nothing. */
public final class ColumnValues {
    private static final int MAX_EXAMINED = 30;
    private static final int MIN_DIGITS = 3;
    private static final double MAX_LIKE_RATIO = 3;
    private static final double MIN_OTHER_RATIO = 20;

    /** Round amounts and prices such as 9.99 recur by chance. */
    private static final Pattern CENTS = Pattern.compile("[.,]\\d[1-46-8]$");

    private static final Pattern BOUND = Pattern.compile("^[<>≤≥]=? *");

    private final Kind kind;

    /** Codes may be text in one file and numbers in another. */
    private final boolean mayBeCodes;

    private final Set<String> distinctive;
    private final boolean isUnknown;

    /** The median of the numbers other than 0; NaN if there are none. */
    private final double size;

    /** What most values of a column are. */
    public enum Kind {
        EMPTY,
        NUMBER,
        TIME,
        TEXT
    }

    /** What two columns have in common. */
    public enum Sign {
        /** One has no values, and no known kind. */
        NONE,
        /** Half of the distinctive values of one are among those of the other, and more than one. */
        SAME_VALUES,
        /** Several amounts recur with all their digits, as in exports that overlap. The size of a few amounts says less. */
        RECURRING_AMOUNTS,
        /** Times, numbers of the same size, or one and the same text. */
        LIKE_VALUES,
        /** Of one only the kind is known, and the other has distinctive values of that kind. */
        PLAUSIBLE,
        SAME_KIND,
        OTHER_SIZE,
        OTHER_KIND
    }

    /** Takes values as they are written. The first ones give the size of numbers. */
    public ColumnValues(Kind kind, List<String> written) {
        this(kind, written, MAX_EXAMINED);
    }

    ColumnValues(Kind kind, List<String> written, int examined) {
        List<String> values = written.stream()
                .map(String::strip)
                .filter(value -> !value.isEmpty())
                .toList();
        this.kind = kind;
        this.mayBeCodes = kind == Kind.TEXT
                ? kindOf(values) == Kind.NUMBER
                : values.stream().anyMatch(value -> value.matches("0\\d+"));
        this.distinctive = distinctive(values);
        this.isUnknown = values.isEmpty();
        double[] sizes = values.stream()
                .limit(examined)
                .mapToDouble(value -> Math.abs(number(value)))
                .filter(number -> number > 0)
                .sorted()
                .toArray();
        this.size = sizes.length == 0 ? Double.NaN : sizes[sizes.length / 2];
    }

    /** NaN if it is none. */
    static double number(String value) {
        return WrittenNumber.of(value.strip())
                .flatMap(number -> number.value(".").or(() -> number.value(",")))
                .map(BigDecimal::doubleValue)
                .orElse(Double.NaN);
    }

    Kind kind() {
        return kind;
    }

    /** A bound such as {@code <5} belongs among numbers. */
    private static Kind kindOf(String value) {
        String text = SpelledValue.unwrapped(value.strip());
        if (WrittenNumber.of(BOUND.matcher(text).replaceFirst("")).isPresent()) {
            return Kind.NUMBER;
        }
        if (text.isEmpty() || Vocabulary.isMissing(text)) {
            return Kind.EMPTY;
        }
        return WrittenTime.of(text).isPresent() ? Kind.TIME : Kind.TEXT;
    }

    /** The kind of most of the first values. */
    public static Kind kindOf(List<String> values) {
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        values.stream()
                .map(ColumnValues::kindOf)
                .filter(kind -> kind != Kind.EMPTY)
                .limit(MAX_EXAMINED)
                .forEach(kind -> counts.merge(kind, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Kind.EMPTY);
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

    private long sharedAmounts(ColumnValues other) {
        return distinctive.stream()
                .filter(other.distinctive::contains)
                .filter(CENTS.asPredicate())
                .count();
    }

    boolean hasLikeSize(ColumnValues other) {
        return kind == Kind.NUMBER && other.kind == Kind.NUMBER && ratio(other) <= MAX_LIKE_RATIO;
    }

    private double ratio(ColumnValues other) {
        return Math.max(size / other.size, other.size / size);
    }

    public Sign compare(ColumnValues other) {
        long shared = distinctive.stream().filter(other.distinctive::contains).count();
        int half = (Math.min(distinctive.size(), other.distinctive.size()) + 1) / 2;
        if (shared >= Math.max(2, half)) {
            return Sign.SAME_VALUES;
        }
        if (kind == Kind.EMPTY || other.kind == Kind.EMPTY) {
            return Sign.NONE;
        }
        if (kind != other.kind && !((mayBeCodes || other.mayBeCodes) && kind != Kind.TIME && other.kind != Kind.TIME)) {
            return Sign.OTHER_KIND;
        }
        boolean areNumbers = kind == Kind.NUMBER && other.kind == Kind.NUMBER;
        if (areNumbers && sharedAmounts(other) >= Math.max(2, half / 5)) {
            return Sign.RECURRING_AMOUNTS;
        }
        double ratio = ratio(other);
        if (areNumbers && ratio > MIN_OTHER_RATIO) {
            return Sign.OTHER_SIZE;
        }
        if ((distinctive.isEmpty() && !isUnknown) || (other.distinctive.isEmpty() && !other.isUnknown)) {
            return Sign.SAME_KIND;
        }
        if (isUnknown || other.isUnknown) {
            return Sign.PLAUSIBLE;
        }
        return kind == Kind.TIME || (areNumbers ? ratio <= MAX_LIKE_RATIO : shared >= half)
                ? Sign.LIKE_VALUES
                : Sign.SAME_KIND;
    }
}
