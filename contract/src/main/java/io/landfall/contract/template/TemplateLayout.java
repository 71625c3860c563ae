package io.landfall.contract.template;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of the workbook that senders fill in: a row of titles, then the rows. It does not depend on how the contract's
 * other files are written.
 */
public final class TemplateLayout {
    /** The hidden sheet that marks a workbook as a template. It holds the lists of allowed values. */
    public static final String LISTS = "landfall.template";

    private TemplateLayout() {}

    /** Whether a contract can read a template. It can't if it is strict, has a cross table, or needs a title or a certain name of the sheet. */
    public static boolean isReadBy(DatasetContract contract) {
        ReadingRules reading = contract.reading();
        return reading.mode() != ReadingRules.Mode.STRICT
                && reading.unpivot().isEmpty()
                && reading.fromTitle().isEmpty()
                && contract.columns().stream()
                        .filter(column -> reading.fromSheet().contains(column.name()))
                        .allMatch(column -> column.type() instanceof ColumnType.Text
                                && column.allowed().isEmpty()
                                && column.pattern().isEmpty());
    }

    /** The header of a column: its title. */
    public static String header(Column column) {
        return column.title().isBlank() ? column.name() : column.title();
    }

    /** The contract as it would be if it declared its template. The declared headers are still recognised. */
    public static DatasetContract declaredIn(DatasetContract contract) {
        ReadingRules reading = contract.reading();
        Map<String, List<String>> aliases = contract.columns().stream()
                .collect(Collectors.toMap(
                        Column::name,
                        column -> Stream.concat(Stream.of(column.source()), reading.aliasesOf(column).stream())
                                .toList()));
        List<String> open =
                reading.open().stream().filter(topic -> !topic.equals("header")).toList();
        return new DatasetContract(
                contract.dataset(),
                contract.title(),
                contract.version(),
                contract.sha256(),
                contract.arrival(),
                contract.format(),
                Optional.empty(),
                contract.csv().around(CsvDialect.DEFAULT.header(), Optional.empty()),
                contract.columns().stream()
                        .map(column -> column.writtenAs(header(column), 0, column.type()))
                        .toList(),
                contract.fileRules(),
                contract.preprocess(),
                contract.sql(),
                contract.report(),
                new ReadingRules(
                        reading.mode(),
                        open,
                        aliases,
                        reading.nullWords(),
                        reading.percents(),
                        reading.fromSheet(),
                        reading.unpivot(),
                        reading.ignoredColumns(),
                        reading.inboxNames(),
                        reading.replacements(),
                        reading.titleUnit(),
                        reading.fromGroup(),
                        reading.fromTitle(),
                        List.of()),
                contract.senders(),
                contract.overview());
    }
}
