package io.landfall.cli.combine;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.text.FormulaEscape;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.RecordGrid;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.ContentLimits;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.TextHead;
import io.landfall.rows.export.JoinedColumn;
import io.landfall.totals.table.RowWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads which files the rows of an {@linkplain EarlierResults earlier result} are from. */
final class ResultOrigins {
    private static final String PARQUET = """
            apiVersion: v3.1.0
            kind: DataContract
            id: origins
            version: 1.0.0
            status: active
            schema: [{name: rows, properties: [{name: origin, physicalName: _file, logicalType: string}]}]
            customProperties: [{property: landfall.format, value: parquet}]
            """;

    private ResultOrigins() {}

    /**
     * Its origins that are not among some files. It may be a result of its own folder or of one above.
     *
     * @param name its path below the folder that is combined, as those of the present files are
     */
    static List<String> gone(Path result, String name, Collection<String> present) throws IOException {
        if (name.endsWith(".rejected." + RowWriter.kind(result))) {
            return List.of();
        }
        Set<String> origins = read(result);
        for (String file : present) {
            for (int start = 0; start < file.length() && file.regionMatches(0, name, 0, start); start++) {
                if (start == 0 || file.charAt(start - 1) == '/') {
                    origins.remove(file.substring(start));
                    origins.remove(FormulaEscape.escape(file.substring(start)));
                }
            }
        }
        return origins.stream().filter(origin -> !origin.isEmpty()).sorted().toList();
    }

    private static Set<String> read(Path file) throws IOException {
        Set<String> origins = new HashSet<>();
        try (Container container = Container.open(new LocalFile(file), ContentLimits.DEFAULT)) {
            switch (RowWriter.kind(file)) {
                case "csv" ->
                    belowHeader(
                            TextHead.guess(
                                            () -> container.open(0),
                                            CsvDialect.FIND_CHARSET,
                                            new Decisions(Map.of(), Decisions.Asker.ASSUME))
                                    .text()
                                    .grid(1),
                            origins);
                case "xlsx" -> {
                    for (Sheet sheet :
                            Formats.book(FileFormat.XLSX, container, 0).sheets()) {
                        int[] fields = IntStream.rangeClosed(
                                        0, sheet.columns().max().orElse(0))
                                .toArray();
                        belowHeader(sheet.grid(fields, 1, false), origins);
                    }
                }
                default -> {
                    DatasetContract contract = ContractReader.read(
                            "origins" + ContractReader.SUFFIX, PARQUET.getBytes(StandardCharsets.UTF_8));
                    new RecordGrid(() -> Formats.open(contract, container, 0)).read(row -> {
                        origins.addAll(row.texts());
                        return true;
                    });
                }
            }
        }
        return origins;
    }

    /** Lists of rejected rows begin with the origin, or have a generation. Their rows never counted. The sheet of totals has no origin. */
    private static void belowHeader(Grid table, Set<String> origins) throws IOException {
        int[] field = {-1};
        table.read(row -> {
            if (field[0] < 0) {
                field[0] = row.cells().indexOf(JoinedColumn.FILE);
                return field[0] > 0 && !row.cells().contains("_generation");
            }
            origins.add(row.text(field[0]));
            return true;
        });
    }
}
