package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.schedule.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The report for a dataset's files ({@code customProperties: landfall.report}).
 *
 * @param form name of the prescribed form, such as {@code climate-summary}
 * @param columns column names by role (station, time, temperature …)
 * @param options the form's other settings, such as {@code stationName}
 * @param when when reports are made by themselves
 * @param period the form for reports of several files, if it is another one
 * @param language of the dataset's reports, unless their form has only one
 * @param names what things are called
 */
public record ReportBinding(
        String form,
        Map<String, String> columns,
        Map<String, String> options,
        @Harmless When when,
        Optional<String> period,
        @Harmless Optional<String> language,
        @Harmless ReportNames names) {
    /** The form that drafted contracts name for a table. */
    public static final String TABLE_FORM = "table-totals";

    /** The form that drafted contracts name for a fixed form. */
    public static final String CONSOLIDATED_FORM = "consolidated";

    /** The form of datasets whose contract names none. */
    public static final String QUALITY_FORM = "data-quality";

    /**
     * When reports are made by themselves.
     *
     * @param onSeal of each file when it is sealed
     * @param onDelivery when all expected files of some days are there
     * @param schedule at certain times, of the days since the time before
     * @param onChange of each period whose rows have changed, when no more files are on their way
     */
    public record When(boolean onSeal, boolean onDelivery, Optional<Schedule> schedule, boolean onChange) {
        /** Of each file. */
        public static final When ON_SEAL = new When(true, false, Optional.empty());

        /** Only when somebody asks. */
        public static final When ASKED = new When(false, false, Optional.empty());

        /** Without reports of changed periods. */
        public When(boolean onSeal, boolean onDelivery, Optional<Schedule> schedule) {
            this(onSeal, onDelivery, schedule, false);
        }
    }

    public ReportBinding {
        columns = Map.copyOf(columns);
        options = Map.copyOf(options);
    }

    /** In the language of the installation. */
    public ReportBinding(
            String form, Map<String, String> columns, Map<String, String> options, When when, Optional<String> period) {
        this(form, columns, options, when, period, Optional.empty(), ReportNames.NONE);
    }

    /** The forms that a dataset's reports have, unless another one is asked for. */
    public static List<String> formsOf(DatasetContract contract) {
        return contract.report()
                .map(report -> Stream.concat(Stream.of(report.form()), report.period().stream())
                        .distinct()
                        .toList())
                .orElse(List.of(QUALITY_FORM));
    }

    /** The column for a role of the form, if one is declared. */
    public Optional<String> column(String role) {
        return Optional.ofNullable(columns.get(role));
    }
}
