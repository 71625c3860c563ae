package io.landfall.report.query.source;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.report.ledger.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** What a report calls the columns of its dataset, in its language: the table {@code column_labels}. */
public final class Labels {
    public static final String COLUMNS =
            "column_name STRING, roles ARRAY<STRING>, channel_no INT, label STRING, unit STRING, label_and_unit STRING, adds_up BOOLEAN,"
                    + " has_formula BOOLEAN";

    private static final Pattern WITH_UNIT = Pattern.compile("(.*\\S)\\s*[(\\[]([^()\\[\\]]{1,16})[)\\]]");
    private static final String EMPTY_UNIT = "(?<=\\S) ?(\\( ?\\)|\\[ ?])$";
    private static final Predicate<String> IS_CYRILLIC =
            Pattern.compile("\\p{IsCyrillic}").asPredicate();

    private static final Pattern UNIT_OF_READINGS =
            Pattern.compile(".*[/°%].*|rpm|bar|бар|[hkM]?Pa|[гкМ]?Па|[NН][·. ]?[mм]|Hz|Гц|[VВAА]|deg|град");

    private final ReportSource source;

    public Labels(ReportSource source) {
        this.source = source;
    }

    /** A title without its unit; the unit is empty if there is none. */
    public record Label(String title, String unit) {
        /** A title such as {@code U/mV} has its unit already. */
        public String whole() {
            return unit.isEmpty() || title.endsWith("/" + unit) ? title : title + ", " + unit;
        }
    }

    /** A Russian report prefers a Russian header to a title that is not Russian. */
    public Label of(Column column) {
        String unit = column.unit().orElse("");
        Optional<String> declared = source.names().label(column.name(), source.language());
        boolean takesHeader = source.language().equals("ru")
                && !IS_CYRILLIC.test(column.title())
                && IS_CYRILLIC.test(column.source());
        String title =
                declared.orElse(takesHeader ? column.source() : column.title()).replaceFirst(EMPTY_UNIT, "");
        Matcher parts = WITH_UNIT.matcher(title);
        if (parts.matches()
                && (declared.isPresent() || takesHeader || parts.group(2).equals(unit))) {
            return new Label(parts.group(1), declared.isEmpty() && mayBeConverted(column) ? unit : parts.group(2));
        }
        return new Label(title.replaceFirst(",\\s*" + Pattern.quote(unit) + "$", ""), unit);
    }

    /** As the contract that made the rows of a file has it, since its unit may have changed. */
    public Label of(String column, SourceFile file) {
        return Stream.concat(source.contractOf(file).stream(), Stream.of(source.contract()))
                .flatMap(contract -> contract.columns().stream())
                .filter(known -> known.name().equals(column))
                .findFirst()
                .map(this::of)
                .orElse(new Label(column, ""));
    }

    /** The unit in the header is that of the file, which is not that of converted values. */
    private boolean mayBeConverted(Column column) {
        DatasetContract contract = source.contract();
        return column.unit().isPresent()
                && (!contract.preprocess().isEmpty() || contract.sql().isPresent());
    }

    /** Unless the contract says so, prices, ratios and readings don't. In a recording, neither does a column of unknown meaning. */
    private boolean addsUp(Column column) {
        return switch (source.rules().measure(column.name()).summary()) {
            case SUM -> true;
            case FIRST, LAST, AVERAGED, MEAN -> false;
            case NONE ->
                !(SummedHeaders.isNeverSummed(column.title())
                        || (source.isRecording() && !SummedHeaders.isSummed(column.title()))
                        || UNIT_OF_READINGS.matcher(column.unit().orElse("")).matches());
        };
    }

    public List<Row> rows() {
        List<Column> channels = source.channels();
        List<String> computed = source.contract().evaluation().computed();
        List<Row> rows = new ArrayList<>();
        for (Column column : source.contract().columns()) {
            Label label = of(column);
            String[] roles = source.binding().columns().entrySet().stream()
                    .filter(role -> role.getValue().equals(column.name()))
                    .map(Map.Entry::getKey)
                    .sorted()
                    .toArray(String[]::new);
            int channel = channels.indexOf(column);
            rows.add(RowFactory.create(
                    column.name(),
                    roles,
                    channel < 0 ? null : channel + 1,
                    label.title(),
                    label.unit(),
                    label.whole(),
                    addsUp(column),
                    computed.contains(column.name())));
        }
        return rows;
    }
}
