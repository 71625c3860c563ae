package io.landfall.drafting.sample;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.drafting.value.CleanNames;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.drafting.value.ColumnProfile.Sign;
import io.landfall.drafting.value.ColumnTypes;
import io.landfall.drafting.value.NumberProfile;
import io.landfall.drafting.value.Readings;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The channels of a recording: their types and units, and those that its report shows. */
public final class DraftChannels {
    private static final int MAX_ROWS = 300;
    private static final int MAX_STATES = 5;
    private static final Pattern SUFFIX = Pattern.compile("[^/]+?(?:/(.+)|[_ ]([^_ /]+))");

    private DraftChannels() {}

    static boolean hasNumbers(ColumnProfile column) {
        long numbers = column.count(Sign.NUMBER);
        return numbers > 0 && 10 * numbers >= 9 * (column.count(Sign.VALUE) - column.count(Sign.MISSING_WORD));
    }

    /** Whether it has numbers that are no codes. */
    static boolean isMeasured(ColumnProfile column) {
        return ColumnTypes.kind(column) == CellKind.NUMBER
                && (column.sizes().hasFractions
                        || hasUnit(column)
                        || !(SummedHeaders.isCode(column.header)
                                || ColumnTypes.isKey(column)
                                || Vocabulary.occursIn(Meaning.CODE, column.header)));
    }

    /** Whether its name or unit is that of a physical quantity other than time. */
    public static boolean isPhysical(ColumnProfile column) {
        return Vocabulary.occursIn(Meaning.MEASURED, column.header)
                || (hasUnit(column) && TimeBase.Unit.of(unit(column)).isEmpty());
    }

    private static boolean hasUnit(ColumnProfile column) {
        String unit = unit(column);
        return !unit.isEmpty() && (Vocabulary.isUnit(unit) || Vocabulary.is(Meaning.SUFFIX_UNIT, unit));
    }

    /** Also that of {@code U/mV} and {@code alt_ft}. The index in {@code gyro[0]} is none. */
    static String unit(ColumnProfile column) {
        String header = HeaderKey.tidy(column.header);
        String unit = column.unit.isEmpty() ? CleanNames.unit(header) : column.unit;
        Matcher suffix = SUFFIX.matcher(header);
        if (!unit.isEmpty() || !suffix.matches()) {
            return unit;
        }
        if (suffix.group(1) == null) {
            boolean isWhole = !endsWithUnit(header.substring(0, suffix.start(2) - 1));
            return isWhole && Vocabulary.is(Meaning.SUFFIX_UNIT, suffix.group(2)) ? suffix.group(2) : "";
        }
        return !endsWithUnit(header.substring(0, suffix.start(1) - 1)) && Vocabulary.isUnit(suffix.group(1))
                ? suffix.group(1)
                : "";
    }

    /** What follows such a text is only a part of a unit, as in {@code torque_n_m}. */
    private static boolean endsWithUnit(String text) {
        String word = text.replaceFirst(".*[_ ]", "");
        return word.equals("per") || Vocabulary.is(Meaning.UNIT, word);
    }

    /**
     * A channel as a double: one that rested or was off in the first run has fractions in the next. Codes and amounts keep their
     * types, and an empty column without a unit stays text.
     */
    public static ColumnDraft typed(ColumnDraft draft, ColumnProfile column) {
        boolean isChannel = ColumnTypes.kind(column) == CellKind.EMPTY
                ? hasUnit(column)
                : isMeasured(column)
                        && !FoundRun.isAmount(column)
                        && !draft.type().logicalType().equals("timestamp")
                        && column.sizes().integerDigits <= NumberProfile.DOUBLE_DIGITS;
        return isChannel ? draft.as("number", unit(column)) : draft;
    }

    /**
     * The channels that say most, in the order of the file. Of numbered ones, such as the cells of a battery, the second comes after
     * all others.
     *
     * @param fields by the names of their columns, the fields in each table that has them
     */
    public static List<String> plots(Map<String, List<Field>> fields) {
        Map<String, Integer> ranks = new LinkedHashMap<>();
        Set<String> families = new HashSet<>();
        fields.forEach((name, own) -> {
            int rank = own.stream().mapToInt(DraftChannels::rank).max().orElse(0);
            if (rank > 0) {
                boolean isFirst = rank > 1 && families.add(name.replaceAll("[\\d_]", ""));
                ranks.put(name, isFirst ? rank : Math.min(rank, 2));
            }
        });
        List<String> best = ranks.keySet().stream()
                .sorted(Comparator.comparingInt(name -> -ranks.getOrDefault(name, 0)))
                .limit(Recording.DEFAULT_PLOTS)
                .toList();
        return ranks.keySet().stream().filter(best::contains).toList();
    }

    /** A column in one table. */
    public record Field(ColumnProfile column, Excerpt rows) {}

    /** 0 for constants, clocks and counters; 1 for switches and coordinates; most for known quantities with units. */
    private static int rank(Field field) {
        ColumnProfile column = field.column();
        if (!isMeasured(column)) {
            return 0;
        }
        List<Row> filled = Stream.concat(field.rows().head().stream(), field.rows().tail().stream())
                .filter(row -> !row.isBlank(column.field))
                .toList();
        int every = 1 + filled.size() / MAX_ROWS;
        Readings spread = Readings.ofNumbers(
                IntStream.range(0, filled.size() / every)
                        .mapToObj(i -> filled.get(i * every))
                        .toList(),
                column);
        boolean isPhysical = isPhysical(column);
        boolean counts = TimeField.namesTime(column.header)
                || Vocabulary.occursIn(Meaning.COUNTER, column.header)
                || (TimeBase.Unit.of(unit(column)).isPresent() && spread.advances())
                || Readings.ofNumbers(filled.stream().limit(MAX_ROWS / 10).toList(), column)
                        .isCounter();
        boolean varies = filled.stream()
                                .map(row -> row.text(column.field))
                                .distinct()
                                .limit(2)
                                .count()
                        > 1
                || (!field.rows().isWhole() && column.sizes().least < column.sizes().most);
        if (!varies || (counts && !isPhysical)) {
            return 0;
        }
        if (spread.distinct() <= Math.min(MAX_STATES, spread.size() / 2)
                || Vocabulary.occursIn(Meaning.COORDINATE, column.header)) {
            return 1;
        }
        return 3
                + (isPhysical && hasUnit(column) ? 1 : 0)
                + (Vocabulary.occursIn(Meaning.MEASURED, column.header) ? 2 : 0);
    }
}
