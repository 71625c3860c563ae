package io.landfall.engine.layout.header;

import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.engine.value.WrittenNumber;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares sample values of two columns. Small counts and yes or no are in so many columns that they say nothing. */
final class SimilarValues {
    private static final int MAX_EXAMINED = 30;
    private static final int MIN_DIGITS = 3;
    private static final double MAX_RATIO = 3;

    private final CellKind kind;
    private final Set<String> distinctive;
    private final boolean isUnknown;
    private final double size;

    SimilarValues(CellKind kind, Collection<String> values) {
        this.kind = kind;
        this.distinctive = distinctive(values);
        this.isUnknown = values.isEmpty();
        List<Double> sizes = values.stream()
                .limit(MAX_EXAMINED)
                .flatMap(value -> WrittenNumber.of(value).flatMap(number -> number.value(".")).stream())
                .map(BigDecimal::abs)
                .map(BigDecimal::doubleValue)
                .sorted()
                .toList();
        this.size = sizes.isEmpty() ? 0 : sizes.get(sizes.size() / 2);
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

    /** Whether half of the values of one are among those of the other, and more than one. */
    static boolean overlap(Collection<String> some, Collection<String> others) {
        Set<String> one = distinctive(some);
        Set<String> other = distinctive(others);
        return shared(one, other) >= Math.max(2, half(one, other));
    }

    private static long shared(Set<String> one, Set<String> other) {
        return one.stream().filter(other::contains).count();
    }

    private static int half(Set<String> one, Set<String> other) {
        return (Math.min(one.size(), other.size()) + 1) / 2;
    }

    /** Whether the values do not speak against a similar name. */
    boolean allows(SimilarValues other) {
        return kind == other.kind || kind == CellKind.EMPTY || other.kind == CellKind.EMPTY;
    }

    /** Times, the same texts, or numbers of the same size. Where only the kind of one is known, that decides. */
    boolean resembles(SimilarValues other) {
        if (kind != other.kind || kind == CellKind.EMPTY) {
            return false;
        }
        if ((distinctive.isEmpty() && !isUnknown) || (other.distinctive.isEmpty() && !other.isUnknown)) {
            return false;
        }
        return isUnknown
                || other.isUnknown
                || kind == CellKind.TIME
                || (kind == CellKind.NUMBER
                        ? size <= MAX_RATIO * other.size && other.size <= MAX_RATIO * size
                        : shared(distinctive, other.distinctive) >= half(distinctive, other.distinctive));
    }
}
