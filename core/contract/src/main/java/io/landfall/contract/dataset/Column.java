package io.landfall.contract.dataset;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.text.NameSpellings;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A declared column: its name in Parquet, its name in the file, its type, and the rules for its values.
 *
 * @param name name in Parquet, {@code [a-z][a-z0-9_]*}
 * @param source header text in the file ({@code physicalName} in the contract; {@code name} by default)
 * @param type type of the values
 * @param required whether a missing value rejects the row, and a missing column the file
 * @param pattern regular expression (RE2) that the whole text must match
 * @param minimum smallest permitted value, inclusive; of days and times as they are stored, in days or microseconds
 *     since 1970-01-01
 * @param maximum largest permitted value, inclusive
 * @param allowed the only permitted values, in the file's spelling; empty: any
 * @param unit unit of measure for people, such as {@code km/h}
 * @param title the column's title in reports; the source name by default ({@code businessName})
 * @param presence what happens if a file lacks the column
 * @param position number of the field in the file, from 1; 0 if the column is found by name
 * @param minimumFrom companion parameter that holds the smallest permitted number
 * @param maximumFrom companion parameter that holds the largest permitted number
 * @param fromName regular expression whose group is the value in the file's name, or in the sheet's if {@link ReadingRules#fromSheet} says so
 */
public record Column(
        String name,
        @Harmless String source,
        @Harmless ColumnType type,
        @Harmless boolean required,
        @Harmless Optional<String> pattern,
        @Harmless Optional<BigDecimal> minimum,
        @Harmless Optional<BigDecimal> maximum,
        @Harmless List<String> allowed,
        @Harmless Optional<String> unit,
        @Harmless String title,
        @Harmless Presence presence,
        @Harmless int position,
        @Harmless Optional<String> minimumFrom,
        @Harmless Optional<String> maximumFrom,
        Optional<String> fromName) {

    /** Value of {@code maximumFrom} for days and times that may not lie after the file's arrival. */
    static final String ARRIVAL = "arrival";

    /** Value of {@code fromName} for a computed column: it has no field in the file, and is empty until the SQL step. */
    static final String COMPUTED = "()";

    /** Local times may be ahead of UTC as much as this. */
    private static final Duration AHEAD = Duration.ofHours(14);

    public Column {
        allowed = List.copyOf(allowed);
    }

    /** A column that is found by name. */
    public Column(
            String name,
            String source,
            ColumnType type,
            boolean required,
            Optional<String> pattern,
            Optional<BigDecimal> minimum,
            Optional<BigDecimal> maximum,
            List<String> allowed,
            Optional<String> unit,
            String title) {
        this(
                name,
                source,
                type,
                required,
                pattern,
                minimum,
                maximum,
                allowed,
                unit,
                title,
                required ? Presence.MANDATORY : Presence.OPTIONAL,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * The column as it applies to one file. Limits from companion parameters are added to the contract's own limits,
     * and two-digit years get their century.
     *
     * @param parameters values by {@code <companion>.<key>}; values that are not numbers are ignored
     * @param arrived when the file arrived
     */
    public Column in(Map<String, String> parameters, Instant arrived) {
        Optional<BigDecimal> least = number(parameters, minimumFrom);
        Optional<BigDecimal> most =
                isLimitedByArrival() ? Optional.of(stored(arrived)) : number(parameters, maximumFrom);
        return new Column(
                name,
                source,
                type.arrivedIn(arrived.atOffset(ZoneOffset.UTC).getYear()),
                required,
                pattern,
                tighter(minimum, least, Comparator.naturalOrder()),
                tighter(maximum, most, Comparator.reverseOrder()),
                allowed,
                unit,
                title,
                presence,
                position,
                minimumFrom,
                maximumFrom,
                fromName);
    }

    /** An optional column without rules. */
    public static Column of(String name, String source, ColumnType type) {
        return new Column(
                name,
                source,
                type,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                source);
    }

    /** The same column in a file that gives it another header, place or format. */
    public Column writtenAs(String header, int field, ColumnType written) {
        return new Column(
                name,
                header,
                written,
                required,
                pattern,
                minimum,
                maximum,
                allowed,
                unit,
                title,
                presence,
                field,
                minimumFrom,
                maximumFrom,
                fromName);
    }

    /** The same column in a table that lacks it. */
    public Column withoutField() {
        return new Column(
                name,
                source,
                type,
                required,
                pattern,
                minimum,
                maximum,
                allowed,
                unit,
                title,
                presence,
                0,
                minimumFrom,
                maximumFrom,
                fromName.or(() -> Optional.of(COMPUTED)));
    }

    /** Its title, followed by its unit unless the title has it already. */
    public String titleWithUnit() {
        return unit.filter(
                        own -> !title.matches("(?s)(.*\\P{L})?" + java.util.regex.Pattern.quote(own) + "(\\P{L}.*)?"))
                .map(own -> title + ", " + own)
                .orElse(title);
    }

    /** Whether a formula or phases give its values. */
    @JsonIgnore
    public boolean isComputed() {
        return fromName.filter(COMPUTED::equals).isPresent();
    }

    static FormulaNames formulaNames(Collection<Column> columns) {
        return new FormulaNames(columns.stream()
                .map(each -> new FormulaNames.Named(each.name, each.title, each.source, each.unit.orElse("")))
                .toList());
    }

    /** The value in a file's name, if it stands there; empty if the name has none. */
    public Optional<String> valueIn(String fileName) {
        return fromName.map(expression -> {
            Matcher name =
                    Pattern.compile(NameSpellings.composed(expression)).matcher(NameSpellings.composed(fileName));
            return name.matches() && name.group(1) != null ? name.group(1) : "";
        });
    }

    /** Whether its days or times may not lie after the file's arrival. */
    public boolean isLimitedByArrival() {
        return maximumFrom.filter(ARRIVAL::equals).isPresent() && type.hasDate();
    }

    private BigDecimal stored(Instant arrived) {
        boolean isUtc = type instanceof ColumnType.Timestamp timestamp
                && !timestamp.zone().isEmpty();
        Instant latest = isUtc ? arrived : arrived.plus(AHEAD);
        return BigDecimal.valueOf(
                type instanceof ColumnType.Date
                        ? latest.atOffset(ZoneOffset.UTC).toLocalDate().toEpochDay()
                        : ChronoUnit.MICROS.between(Instant.EPOCH, latest));
    }

    private static Optional<BigDecimal> number(Map<String, String> parameters, Optional<String> key) {
        return key.map(name -> parameters.getOrDefault(name, ""))
                .filter(text -> Companion.NUMBER.matcher(text).matches())
                .map(BigDecimal::new);
    }

    private static Optional<BigDecimal> tighter(
            Optional<BigDecimal> one, Optional<BigDecimal> other, Comparator<BigDecimal> order) {
        return Stream.concat(one.stream(), other.stream()).max(order);
    }

    /** What happens if a file lacks the column. */
    public enum Presence {
        /** The file fails. The message names the missing columns. */
        MANDATORY,
        /** A note is published, and the column is stored empty. */
        DESIRABLE,
        /** The column is stored empty. */
        OPTIONAL
    }
}
