package io.landfall.rows.parsing;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FormVersions;
import io.landfall.contract.internal.total.Measure;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.record.Row;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives a line of a fixed form that a file calls by another name its declared one, so that all readers see one line. */
final class RenamedLines implements BatchReader {
    private final BatchReader rows;
    private final RangeContext context;
    private final FormVersions versions;
    private final List<Integer> naming;
    private final Charset charset;

    private RenamedLines(BatchReader rows, RangeContext context) {
        DatasetContract contract = context.contract();
        this.rows = rows;
        this.context = context;
        this.versions = contract.get(ContractKeys.FORM_VERSIONS);
        this.charset = Charset.forName(context.dialect().charset());
        this.naming = contract.overview().summaries().form().stream()
                .flatMap(form -> form.by().stream())
                .map(contract::indexOf)
                .filter(column -> Arrays.stream(context.columnOfField()).anyMatch(each -> each == column))
                .toList();
    }

    /** The rows themselves if no line has another name. */
    static BatchReader of(BatchReader rows, RangeContext context) {
        return context.contract().get(ContractKeys.FORM_VERSIONS).haveNames() ? new RenamedLines(rows, context) : rows;
    }

    @Override
    public SliceBatch next() throws IOException {
        SliceBatch batch = rows.next();
        for (int row = 0; row < batch.rows(); row++) {
            if (batch.fieldCount(row) == context.fields() && !batch.isMalformed(row)) {
                rename(batch, row);
            }
        }
        return batch;
    }

    private void rename(SliceBatch batch, int row) {
        List<String> cells =
                naming.stream().map(column -> text(batch, column, row)).toList();
        String name =
                cells.stream().filter(cell -> !cell.isEmpty()).collect(Collectors.joining(Measure.UNIT_SEPARATOR));
        String declared = versions.declared(name);
        if (!declared.equals(name)) {
            List<String> parts = parts(declared, cells);
            for (int at = 0; at < naming.size(); at++) {
                batch.replace(naming.get(at), Map.of(row, parts.get(at).getBytes(charset)));
            }
        }
    }

    private String text(SliceBatch batch, int column, int row) {
        int start = batch.start(column, row);
        int length = batch.length(column, row);
        return Row.trimmed(
                batch.isEscaped(column, row)
                        ? new String(CsvParser.unescaped(batch.data(), start, length, context.dialect()), charset)
                        : new String(batch.data(), start, length, charset));
    }

    /**
     * Divides a name among the columns. A label may have commas, so the cells that the file has unchanged at the start of the name
     * keep their columns. Of the other columns, the first takes the spare parts.
     */
    private static List<String> parts(String name, List<String> cells) {
        List<String> parts = new ArrayList<>(List.of(name.split(Measure.UNIT_SEPARATOR, -1)));
        int wide = 0;
        while (wide < cells.size() - 1 && wide < parts.size() && cells.get(wide).equals(parts.get(wide))) {
            wide++;
        }
        while (parts.size() > cells.size()) {
            parts.set(wide, parts.get(wide) + Measure.UNIT_SEPARATOR + parts.remove(wide + 1));
        }
        while (parts.size() < cells.size()) {
            int blank = cells.subList(parts.size(), cells.size()).contains("") ? -1 : cells.indexOf("");
            parts.add(blank < 0 ? parts.size() : Math.min(blank, parts.size()), "");
        }
        return parts;
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
