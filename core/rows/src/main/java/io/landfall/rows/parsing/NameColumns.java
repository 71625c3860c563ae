package io.landfall.rows.parsing;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.date.TitleDates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the columns whose value stands in the title or in the name of the file, sheet or sender, or is the date of the file, that value in every row. */
final class NameColumns implements BatchReader {
    private final BatchReader reader;
    private final Map<Integer, byte[]> values;
    private final List<GroupNames> groups;

    private NameColumns(BatchReader reader, Map<Integer, byte[]> values, List<GroupNames> groups) {
        this.groups = groups;
        this.reader = reader;
        this.values = values;
    }

    /** The reader itself if there are no such columns. */
    static BatchReader of(BatchReader reader, RangeContext context) {
        Map<Integer, byte[]> values = new HashMap<>();
        List<Column> columns = context.contract().columns();
        for (int i = 0; i < columns.size(); i++) {
            Optional<String> value = columns.get(i).valueIn(nameFor(columns.get(i), context));
            boolean isRead = context.format().hasSheets()
                    && context.contract()
                            .reading()
                            .fromGroup()
                            .containsKey(columns.get(i).name());
            if (value.isPresent() && !isRead) {
                values.put(i, value.get().getBytes(StandardCharsets.UTF_8));
            }
        }
        return values.isEmpty() ? reader : new NameColumns(reader, values, GroupNames.of(context));
    }

    private static String nameFor(Column column, RangeContext context) {
        if (ContractKeys.FROM_SECTION.isSetIn(context.contract(), column.name())) {
            return context.table()
                    .map(table -> table.titles().get(column.name()))
                    .orElse("");
        }
        if (context.contract().reading().fromTitle().containsKey(column.name())) {
            return context.table()
                    .map(table -> table.titles().get(column.name()))
                    .map(value -> TitleDates.cell(context.contract(), column, value))
                    .orElse("");
        }
        if (context.contract().series().flatMap(SeriesRules::dateColumn).equals(Optional.of(column.name()))) {
            return FileDates.cell(
                    context.contract(), column, context.file(), context.range().entry());
        }
        if (context.contract().senders().columns().contains(column.name())) {
            return context.file().sender().orElse("");
        }
        if (context.contract().reading().fromGroup().containsKey(column.name())) {
            return "";
        }
        return context.contract().reading().fromSheet().contains(column.name())
                ? context.sheet()
                : context.file().file().name();
    }

    @Override
    public SliceBatch next() throws IOException {
        SliceBatch batch = reader.next();
        batch.fill(values);
        groups.forEach(names -> names.fill(batch));
        return batch;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
