package io.landfall.contract.template;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.KeyValues;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.internal.title.TitleCell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of the workbook that senders fill in: a labelled line for each value from the title, a row of headers, then the rows. It does not depend on how the contract's
 * other files are written.
 */
public final class TemplateLayout {
    /** The hidden sheet that marks a workbook as a template. It holds the lists of allowed values. */
    public static final String LISTS = "landfall.template";

    private TemplateLayout() {}

    /** Whether a contract can read a template. It can't if it is strict, has a cross table, or needs a certain name of the sheet. */
    public static boolean isReadBy(DatasetContract contract) {
        ReadingRules reading = contract.reading();
        return !contract.readsOnlyDeclared()
                && reading.unpivot().isEmpty()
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

    /** The columns that have a line above the header. */
    public static List<Column> fromTitle(DatasetContract contract) {
        return contract.columns().stream()
                .filter(column -> contract.reading().fromTitle().containsKey(column.name()))
                .toList();
    }

    /** What stands to the left of such a column's value. */
    public static String label(Column column) {
        return header(column).replaceAll("[:=]", " ").strip() + ":";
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
        Map<String, TitleCell> titles = fromTitle(contract).stream()
                .collect(Collectors.toUnmodifiableMap(Column::name, column -> TitleCell.between(label(column), "")));
        KeyValues keys = reading.keys()
                .with(ContractKeys.OPEN, open)
                .with(ContractKeys.ALIASES, Map.copyOf(aliases))
                .with(ContractKeys.FROM_TITLE, titles)
                .with(ContractKeys.MARKS, List.of());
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
                new ReadingRules(reading.mode(), reading.fromSheet(), reading.unpivot(), reading.replacements(), keys),
                contract.senders(),
                contract.overview(),
                contract.series());
    }
}
