package io.landfall.fuzz;

import static io.landfall.rows.inspection.ContractsOf.column;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.LayoutFuzz;
import io.landfall.reading.layout.Reading;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.inspection.LandedBytes;
import io.landfall.rows.parsing.ParsedText;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.ReadRange;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.RowValidator;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Formats that are no delimited text: landing and parsing see the same rows, each good or bad, or the file is refused. */
public final class RecordsFuzz {
    private RecordsFuzz() {}

    /** JSON lines. */
    public static void jsonLines(byte[] input) throws IOException {
        read(contract(FileFormat.JSON_LINES), input);
    }

    /** An array of JSON. */
    public static void jsonArray(byte[] input) throws IOException {
        read(contract(FileFormat.JSON_ARRAY), input);
    }

    /** Avro. */
    public static void avro(byte[] input) throws IOException {
        read(contract(FileFormat.AVRO), input);
    }

    /** Parquet. */
    public static void parquet(byte[] input) throws IOException {
        read(contract(FileFormat.PARQUET), input);
    }

    /** A compound file, or only the records of its workbook. */
    static void xls(byte[] input) throws IOException {
        if (input.length > 0 && input[0] == (byte) 0xD0) {
            office(FileFormat.XLS, input);
            return;
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (POIFSFileSystem files = new POIFSFileSystem()) {
            files.createDocument(new ByteArrayInputStream(input), "Workbook");
            files.writeFilesystem(file);
        }
        office(FileFormat.XLS, file.toByteArray());
    }

    /** The records of all parts of a binary workbook in one, since each part ignores those of the others. */
    static void xlsb(byte[] input) throws IOException {
        String relation = "<Relationship Id='%1$s' Type='/%1$s' Target='all.bin'/>";
        byte[] relations = Reading.utf8(Stream.of("officeDocument", "worksheet", "sharedStrings", "styles")
                .map(relation::formatted)
                .collect(Collectors.joining("", "<r>", "</r>")));
        office(
                FileFormat.XLSX,
                Reading.zip(Map.of(
                        "[Content_Types].xml",
                        new byte[0],
                        "_rels/.rels",
                        relations,
                        "_rels/all.bin.rels",
                        relations,
                        "all.bin",
                        input)));
    }

    /** The content of an OpenDocument spreadsheet. */
    static void ods(byte[] input) throws IOException {
        office(FileFormat.ODS, Reading.zip(Map.of("mimetype", new byte[0], "content.xml", input)));
    }

    /** Reads a file as declared, by the layout that is found for it, and by its draft. */
    static void office(FileFormat format, byte[] file) throws IOException {
        read(contract(format), file);
        LayoutFuzz.askAndDraft(file);
    }

    private static void read(DatasetContract contract, byte[] file) throws IOException {
        LandedFile landed;
        try {
            landed = LandedBytes.landed(contract, file, 1 << 20, 1 << 16);
        } catch (UnreadableFileException e) {
            RefusalCheck.check(e);
            return;
        }
        RowValidator validator = new RowValidator(contract.columns(), contract.csv());
        for (RecordRange range : landed.ranges()) {
            RangeContext context = ParsedText.range(landed, range.index(), contract);
            long rows = 0;
            try (Container container = Container.open(new BytesOriginal(file), ContentLimits.DEFAULT)) {
                int entry = landed.entries().get(range.entry()).number();
                for (SliceBatch batch : ReadRange.ofRecords(context, Formats.open(contract, container, entry))) {
                    TypedBatch typed = validator.validate(batch);
                    typed.rejected().forEach(RecordsFuzz::check);
                    rows += batch.rows();
                }
            }
            if (rows != range.rows()) {
                throw new AssertionError("landing counts " + range.rows() + " rows, parsing " + rows);
            }
        }
    }

    private static void check(RejectedRow row) {
        boolean explained =
                !row.rule().isEmpty() && !row.reason().isBlank() && row.reason().length() < 10_000;
        if (!explained || row.line() < 1) {
            throw new AssertionError(row.toString());
        }
    }

    private static DatasetContract contract(FileFormat format) {
        return new DatasetContract(
                "any",
                "Any",
                "1",
                "",
                ArrivalRules.of("*"),
                format,
                Optional.empty(),
                CsvDialect.DEFAULT,
                List.of(
                        column("a", new ColumnType.Text(), false),
                        column("b", new ColumnType.Int64(), false),
                        column("c", new ColumnType.Float64(), false),
                        column("d", new ColumnType.Decimal(9, 2), false),
                        column("e", new ColumnType.Bool(), false),
                        column("f", new ColumnType.Date("yyyy-MM-dd"), false),
                        column(
                                "g_h",
                                "g.h",
                                new ColumnType.Timestamp("yyyy-MM-dd'T'HH:mm:ss", "UTC"),
                                false,
                                Presence.OPTIONAL,
                                0)),
                new FileRules(
                        FileRules.UnexpectedColumns.WARN,
                        0,
                        Long.MAX_VALUE,
                        Optional.empty(),
                        FileRules.EmptyFile.SEAL),
                List.of(),
                Optional.empty());
    }
}
