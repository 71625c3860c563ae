package io.landfall.rows.sql;

import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the good cells of the rows that were rejected before the SQL, so that one bad cell does not void the limits of other channels. */
final class InvalidCells {
    /** The {@link Row}s as lines of JSON, in the folder of a request. It is missing unless it has all of them. */
    static final String FILE = SqlProcess.IN + "/invalid.jsonl";

    /** They are kept in memory. */
    private static final int MAX_ROWS = 10_000;

    private final TypedFile file;
    private final SqlRequest request;
    private final Set<String> wanted;
    private final Validation validation = Validation.withoutAudit();

    /**
     * A rejected row.
     *
     * @param cut whether the file ends within it. The cells that it lacks are empty
     * @param unread the columns whose cells have a fault
     * @param cells the plain values of the others
     */
    record Row(long number, boolean cut, Set<String> unread, Map<String, String> cells) {}

    InvalidCells(TypedFile file, SqlRequest request) {
        this.file = file;
        this.request = request;
        this.wanted = ResultTables.judgedColumns(request);
    }

    /** Validates the ranges that have such rows again. That does not find a key which repeats one of another range. */
    void write(Hdfs hdfs, Path folder) throws IOException {
        if (file.invalidRows() > MAX_ROWS) {
            return;
        }
        Set<Integer> ranges = file.result().ranges().stream()
                .filter(range -> range.rows().quarantined() > 0)
                .map(RangeResult::range)
                .collect(Collectors.toSet());
        List<String> lines = new ArrayList<>();
        LocalRows.read(
                file.landed(),
                file.contract(),
                file.original(),
                Corrections.read(hdfs, file.landed().corrections()),
                range -> ranges.contains(range.index()),
                batch -> validation.validate(batch).rejected().forEach(row -> lines.add(Json.text(read(batch, row)))));
        if (lines.size() == file.invalidRows()) {
            Files.write(folder.resolve(FILE), lines);
        }
    }

    private Row read(SliceBatch batch, RejectedRow rejected) {
        RangeContext context = batch.context();
        int row = (int) (rejected.row() - batch.firstRow());
        boolean isLast = rejected.row() == request.rows()
                || request.members().stream().anyMatch(next -> next.firstRow() == rejected.row() + 1);
        boolean isCut = isLast && !batch.isMalformed(row) && batch.fieldCount(row) < context.fields();
        if (rejected.column().isEmpty() && !isCut) {
            return new Row(rejected.row(), false, wanted, Map.of());
        }
        Set<String> unread = new HashSet<>();
        rejected.faults().forEach(fault -> unread.add(fault.column()));
        Map<String, String> cells = new HashMap<>();
        Charset charset = Charset.forName(context.dialect().charset());
        for (int field = 0; field < batch.fieldCount(row); field++) {
            int column = context.columnOfField()[field];
            String name =
                    column < 0 ? "" : context.contract().columns().get(column).name();
            if (wanted.contains(name) && batch.length(column, row) > 0) {
                Optional<String> value = validation
                        .cells(context)
                        .value(
                                column,
                                new String(batch.data(), batch.start(column, row), batch.length(column, row), charset));
                value.filter(text -> !text.isEmpty()).ifPresent(text -> cells.put(name, stored(name, text)));
                if (value.isEmpty() && !(isCut && field == batch.fieldCount(row) - 1)) {
                    unread.add(name);
                }
            }
        }
        return new Row(rejected.row(), isCut, unread, cells);
    }

    /** A plain value as it would have been stored: scaled, or as an instant. */
    private String stored(String column, String text) {
        String zone = request.scope().zones().get(column);
        if (zone != null) {
            return LocalDateTime.parse(text).atZone(ZoneId.of(zone)).toInstant().toString();
        }
        String value = text;
        for (PreprocessStep step : file.contract().preprocess()) {
            if (step instanceof PreprocessStep.Scale scale && step.column().equals(column)) {
                value = Double.toString(
                        Double.parseDouble(value) * scale.factor().doubleValue()
                                + scale.offset().doubleValue());
            }
        }
        return value;
    }
}
