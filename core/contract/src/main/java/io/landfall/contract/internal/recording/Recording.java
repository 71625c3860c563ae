package io.landfall.contract.internal.recording;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A dataset whose files are runs: readings of channels over time. Its contract names a report form of recordings.
 *
 * @param time where its rows have their time
 * @param phase the column that names the parts of a run
 * @param channels all declared columns of numbers but the time
 * @param plots the names of the channels that reports show; they may include columns that SQL adds
 */
public record Recording(TimeBase time, Optional<String> phase, List<Column> channels, List<String> plots) {
    /** The form for one run. */
    public static final String FORM = "recording-summary";

    /** The form for several runs. */
    public static final String OVERVIEW_FORM = "recording-overview";

    /** How many channels reports show unless the contract chooses them. */
    public static final int DEFAULT_PLOTS = 6;

    /** What loggers write in the place of a reading. A shorter number, such as -999, may be measured. */
    public static final List<Double> PLACEHOLDERS = List.of(-9999.0, -9999.9, -9999.99, -99999.0, -999999.0);

    private static final Pattern BY_RATE = Pattern.compile("\\(ROW\\(\\) - 1\\) / (\\d+(\\.\\d+)?)");

    public Recording {
        channels = List.copyOf(channels);
        plots = List.copyOf(plots);
    }

    /** The recording; empty for a table. */
    public static Optional<Recording> of(DatasetContract contract) {
        return contract.report()
                .filter(report -> isForm(report.form()))
                .flatMap(report -> timeOf(contract).map(time -> of(contract, report, time)));
    }

    private static Recording of(DatasetContract contract, ReportBinding report, TimeBase time) {
        List<Column> channels = contract.columns().stream()
                .filter(column -> isNumber(column) && !column.name().equals(time.column()))
                .toList();
        List<String> chosen = namesIn(report.options().getOrDefault("plots", ""));
        List<String> first =
                channels.stream().limit(DEFAULT_PLOTS).map(Column::name).toList();
        return new Recording(time, report.column("phase"), channels, chosen.isEmpty() ? first : chosen);
    }

    /** The time of a recording whose numbers are timestamps. */
    public static Optional<TimeBase.Elapsed> since1970(DatasetContract contract) {
        return of(contract)
                .map(Recording::time)
                .filter(TimeBase.Elapsed.class::isInstance)
                .map(TimeBase.Elapsed.class::cast)
                .filter(TimeBase.Elapsed::since1970);
    }

    /** Whether a report form with this name is one of recordings. */
    public static boolean isForm(String form) {
        return form.startsWith("recording");
    }

    /** The time of a recording or a table: the report's, else the first column of timestamps, times of day or dates. */
    public static Optional<TimeBase> timeOf(DatasetContract contract) {
        Optional<String> named = contract.report().flatMap(report -> report.column("time"));
        Optional<String> date = named.isPresent()
                ? contract.report().flatMap(report -> report.column("date"))
                : first(contract, ColumnType.Date.class);
        return named.or(() -> first(contract, ColumnType.Timestamp.class))
                .or(() -> first(contract, ColumnType.Time.class))
                .or(() -> date)
                .map(name -> timeIn(contract, name, date));
    }

    /** The column of a recording's time, and those that it is computed from; none for a table. */
    public static List<String> timeColumns(DatasetContract contract) {
        return of(contract).stream()
                .flatMap(run -> contract.evaluation().withInputs(run.time().column()).stream())
                .toList();
    }

    /** A column that only SQL adds is taken for timestamps, and numbers without a unit of time for seconds. */
    private static TimeBase timeIn(DatasetContract contract, String name, Optional<String> date) {
        int index = contract.indexOf(name);
        if (index < 0) {
            return new TimeBase.Timestamp(name);
        }
        Column column = contract.columns().get(index);
        if (isNumber(column)) {
            return column.unit()
                    .flatMap(unit -> TimeBase.Elapsed.of(name, unit))
                    .orElse(new TimeBase.Elapsed(name, TimeBase.Unit.SECONDS, false));
        }
        return column.type() instanceof ColumnType.Time
                ? new TimeBase.TimeOfDay(name, date)
                : new TimeBase.Timestamp(name);
    }

    private static Optional<String> first(DatasetContract contract, Class<? extends ColumnType> type) {
        return contract.columns().stream()
                .filter(column -> type.isInstance(column.type()))
                .map(Column::name)
                .findFirst();
    }

    /** Whether a column can be a channel or elapsed time. */
    public static boolean isNumber(Column column) {
        return column.type().isNumber();
    }

    /** The names in the option {@code plots}. */
    public static List<String> namesIn(String plots) {
        return Stream.of(plots.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** The rows per second of a recording whose files have no time. */
    public static Optional<BigDecimal> rateOf(DatasetContract contract) {
        return of(contract)
                .flatMap(run -> contract.evaluation().formulaOf(run.time().column()))
                .flatMap(Recording::rateIn);
    }

    /** The formula of the seconds that so many rows per second give. */
    public static String formulaOf(BigDecimal rate) {
        return "(ROW() - 1) / " + rate.stripTrailingZeros().toPlainString();
    }

    public static Optional<BigDecimal> rateIn(String formula) {
        Matcher rate = BY_RATE.matcher(formula);
        return rate.matches() ? Optional.of(new BigDecimal(rate.group(1))) : Optional.empty();
    }
}
