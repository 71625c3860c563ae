package io.landfall.drafting.value;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.drafting.value.CleanNames.Heading;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.format.value.CellUnits;
import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The cells of a column that are figures or marks only if the whole column says so: {@code 5 h}, {@code 12-50}, {@code 1,234E}, {@code x}. */
final class UnusualFigures {
    private static final int MAX_SHORT_TEXTS = 20;

    /** Up to this number, an unknown word may make an ordinal, as in {@code 3 class}. */
    private static final int MAX_ORDINAL = 12;

    private static final Pattern PERIOD = Pattern.compile("(?:19|20)\\d\\d-\\d\\d");
    private static final Pattern RANGE = Pattern.compile("(\\d\\d?)\\h?-\\h?([1-9][059])(?:\\D.*)?");

    private final Map<NumberAffix, List<String>> figures = new EnumMap<>(NumberAffix.class);
    private final Map<String, Long> shortTexts = new HashMap<>();

    /** Adds a text that is neither a number nor missing by itself. */
    void add(String text) {
        WrittenNumber.amongFigures(text)
                .ifPresent(number -> figures.computeIfAbsent(number.affix(), any -> new ArrayList<>())
                        .add(text));
        if (text.length() <= MissingMarks.MAX_MARK_LENGTH
                && (shortTexts.size() < MAX_SHORT_TEXTS || shortTexts.containsKey(text))) {
            shortTexts.merge(text, 1L, Long::sum);
        }
    }

    /** Gives a column those that it confirms, when all its cells are added. */
    void settle(ColumnProfile column) {
        if (ColumnTypes.isMoney(column)
                || Stream.of(Meaning.CODE, Meaning.ITEM, Meaning.KEY)
                        .noneMatch(code -> Vocabulary.occursIn(code, column.header))) {
            figures.forEach((affix, texts) -> {
                if (areFigures(column, affix, texts)) {
                    texts.forEach(column::takeAsNumber);
                }
            });
            takeMarks(column);
        }
        figures.clear();
    }

    private static boolean areFigures(ColumnProfile column, NumberAffix affix, List<String> texts) {
        boolean areMost = texts.size() > column.count(Sign.NUMBER);
        if (affix == NumberAffix.DASHED_CENTS) {
            return areMost && ColumnTypes.isMoney(column) && !texts.stream().allMatch(UnusualFigures::mayBeSpan);
        }
        if (affix != NumberAffix.UNIT) {
            return !areMost;
        }
        List<WrittenNumber> numbers = texts.stream()
                .flatMap(text -> WrittenNumber.amongFigures(text).stream())
                .toList();
        String unit = numbers.get(0).symbol();
        boolean isOfHeader = Stream.of(
                        column.unit, Heading.of(column.header).unit().strip())
                .anyMatch(named -> CellUnits.areSame(named, unit));
        boolean isCardinal = CellUnits.isKnown(unit)
                || SummedHeaders.isSummed(column.header)
                || numbers.stream()
                        .anyMatch(number -> number.symbol().endsWith("s")
                                || !number.withPoint().matches("\\d\\d?")
                                || Integer.parseInt(number.withPoint()) > MAX_ORDINAL);
        // As a unit, the scale of "2 million" or "5k" would be lost beside the plain numbers of this or a later file.
        boolean isScale = ColumnTypes.isMoney(column)
                || !Vocabulary.scale(unit.replace(".", "")).isEmpty();
        return (isOfHeader || (areMost && isCardinal && !isScale))
                && numbers.stream()
                        .map(WrittenNumber::symbol)
                        .distinct()
                        .allMatch(each -> CellUnits.areSame(unit, each));
    }

    /** A month, a fiscal year or a range: {@code 2025-03}, {@code 2024-25}, {@code 20-30}. */
    private static boolean mayBeSpan(String text) {
        Matcher range = RANGE.matcher(text);
        return PERIOD.matcher(text).matches()
                || (range.matches() && Integer.parseInt(range.group(1)) < Integer.parseInt(range.group(2)));
    }

    private void takeMarks(ColumnProfile column) {
        shortTexts
                .entrySet()
                .removeIf(
                        text -> !MissingMarks.isMark(text.getKey(), text.getValue(), column.numbers.hasLongFigures()));
        long marks = shortTexts.values().stream().mapToLong(Long::longValue).sum();
        long values = column.count(Sign.VALUE) - column.count(Sign.MISSING_WORD) - marks;
        if (values > 0 && column.count(Sign.NUMBER) >= ColumnTypes.mostOf(values)) {
            shortTexts.forEach(column::takeAsMissing);
        }
    }
}
