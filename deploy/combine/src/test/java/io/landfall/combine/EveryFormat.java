package io.landfall.combine;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.miachm.sods.SpreadSheet;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.generator.PackedBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;

/** Writes a file of each format and compression, each with three amounts that no other has. */
final class EveryFormat {
    private static final Charset WINDOWS = Charset.forName("windows-1251");
    private static final String LABVIEW = """
            LabVIEW Measurement\t
            Separator\tTab
            X_Columns\tNo
            ***End_of_Header***
            \t
            Channels\t1
            X0\t0
            Delta_X\t1
            ***End_of_Header***
            X_Value\tForce\tComment
            """;

    private final Path folder;
    private final List<Double> amounts = new ArrayList<>();

    private EveryFormat(Path folder) {
        this.folder = folder;
    }

    /** Returns all amounts. */
    static List<Double> writeTo(Path folder) throws IOException, SQLException {
        EveryFormat files = new EveryFormat(Files.createDirectories(folder));
        for (FileFormat format : FileFormat.values()) {
            files.write(format);
        }
        return files.amounts;
    }

    private Path write(FileFormat format) throws IOException, SQLException {
        return switch (format) {
            case CSV -> {
                save("alder.csv.gz", PackedBytes.gzip(csv()));
                save("birch.csv.zst", PackedBytes.zstd(csv()));
                save("cedar.csv.bz2", PackedBytes.bzip2(csv()));
                save("elm.csv.zip", PackedBytes.zip(Map.of("elm.csv", csv())));
                yield save("mountain ash.csv", csv());
            }
            case JSON_LINES -> save("fir.jsonl", text("", "{\"Item\":\"%s\",\"Amount\":%s}", "\n", "\n"));
            case JSON_ARRAY -> save("hazel.json", text("[", "{\"Item\":\"%s\",\"Amount\":%s}", ",", "]"));
            case PARQUET -> {
                parquet("larch", "gzip");
                parquet("lime", "lz4_raw");
                parquet("maple", "snappy");
                yield parquet("oak", "zstd");
            }
            case AVRO -> save("pine.avro", avro());
            case XLSX -> {
                save("plum.xlsb", binaryWorkbook());
                yield save("poplar.xlsx", workbook(true));
            }
            case XLS -> save("rowan.xls", workbook(false));
            case ODS -> save("spruce.ods", ods());
            case HTML ->
                save(
                        "teak.html",
                        text(
                                "<html><meta charset='utf-8'><table><tr><th>Item<th>Amount",
                                "<tr><td>%s<td>%s",
                                "",
                                "</table></html>"));
            case XML_SPREADSHEET ->
                save(
                        "walnut.xml",
                        text(
                                "<?xml version='1.0'?><Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'><Worksheet><Table>"
                                        + "<Row><Cell><Data>Item</Data></Cell><Cell><Data>Amount</Data></Cell></Row>",
                                "<Row><Cell><Data>%s</Data></Cell><Cell><Data Type='Number'>%s</Data></Cell></Row>",
                                "",
                                "</Table></Worksheet></Workbook>"));
            case DBF -> save("willow.dbf", dbf());
            case XML ->
                save(
                        "yew.xml",
                        text(
                                "<?xml version='1.0'?><sales>",
                                "<sale><Item>%s</Item><Amount>%s</Amount></sale>",
                                "",
                                "</sales>"));
            case BANK_EXCHANGE ->
                save(
                        "bank.txt",
                        text(
                                "1CClientBankExchange\n",
                                "СекцияДокумент=Ордер\nПлательщик=%s\nСумма=%s\nКонецДокумента\n",
                                "",
                                "КонецФайла\n"));
            case LVM -> save("rig.lvm", text(LABVIEW, "\t%2$s\n", "", ""));
        };
    }

    private Path save(String name, byte[] content) throws IOException {
        return Files.write(folder.resolve(name), content);
    }

    private Map<String, Double> nextRows() {
        Map<String, Double> rows = new LinkedHashMap<>();
        for (String item : List.of("Доска ", "Брус ", "Рейка ")) {
            double amount = 500.25 + amounts.size() * 37 % 101;
            amounts.add(amount);
            rows.put(item + amounts.size(), amount);
        }
        return rows;
    }

    private byte[] text(String head, String line, String separator, String tail) {
        return nextRows().entrySet().stream()
                .map(row -> line.formatted(row.getKey(), row.getValue()))
                .collect(Collectors.joining(separator, head, tail))
                .getBytes(UTF_8);
    }

    private byte[] csv() {
        return text("Item,Amount\n", "%s,%s\n", "", "");
    }

    private Path parquet(String name, String codec) throws SQLException {
        Path file = folder.resolve(name + ".parquet");
        String rows = new String(text("FROM (VALUES ", "('%s', %s)", ",", ") t(Item, Amount)"), UTF_8);
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("COPY (" + rows + ") TO '" + file + "' (COMPRESSION " + codec + ")");
        }
        return file;
    }

    private byte[] avro() throws IOException {
        Schema schema = SchemaBuilder.record("sale")
                .fields()
                .requiredString("Item")
                .requiredDouble("Amount")
                .endRecord();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (DataFileWriter<GenericRecord> writer = new DataFileWriter<>(new GenericDatumWriter<>(schema))) {
            writer.setCodec(CodecFactory.snappyCodec()).create(schema, file);
            for (Map.Entry<String, Double> row : nextRows().entrySet()) {
                writer.append(new GenericRecordBuilder(schema)
                        .set("Item", row.getKey())
                        .set("Amount", row.getValue())
                        .build());
            }
        }
        return file.toByteArray();
    }

    private byte[] workbook(boolean isXml) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook book = WorkbookFactory.create(isXml)) {
            Sheet sheet = book.createSheet("Sales");
            sheet.createRow(0).createCell(0).setCellValue("Item");
            sheet.getRow(0).createCell(1).setCellValue("Amount");
            nextRows().forEach((item, amount) -> {
                Row row = sheet.createRow(sheet.getLastRowNum() + 1);
                row.createCell(0).setCellValue(item);
                row.createCell(1).setCellValue(amount);
            });
            book.write(file);
        }
        return file.toByteArray();
    }

    private byte[] ods() throws IOException {
        List<Object> cells = new ArrayList<>(List.of("Item", "Amount"));
        nextRows().forEach((item, amount) -> cells.addAll(List.of(item, amount)));
        SpreadSheet book = new SpreadSheet();
        book.appendSheet(new com.github.miachm.sods.Sheet("Sales", 4, 2));
        book.getSheet(0).getDataRange().setValues(cells.toArray());
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        book.save(file);
        return file.toByteArray();
    }

    /** A header of 97 bytes with two fields, and three records of 21. */
    private byte[] dbf() {
        byte[] bytes = new byte[97 + 3 * 21];
        ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        file.put(new byte[] {3, 26, 3, 1})
                .putInt(3)
                .putChar((char) 97)
                .putChar((char) 21)
                .put(29, (byte) 0xC9);
        file.put(32, "Item".getBytes(UTF_8)).put(43, new byte[] {'C', 0, 0, 0, 0, 10});
        file.put(64, "Amount".getBytes(UTF_8)).put(75, new byte[] {'N', 0, 0, 0, 0, 10, 2});
        file.position(96).put((byte) '\r');
        nextRows()
                .forEach((item, amount) -> file.put(
                        String.format(Locale.ROOT, " %-10s%10.2f", item, amount).getBytes(WINDOWS)));
        return bytes;
    }

    /** One part serves as workbook and sheet, since their records differ. */
    private byte[] binaryWorkbook() {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        record(part, 156, 0, 1, "worksheet", "Sales");
        record(part, 144);
        record(part, 0, 0, 0, 0);
        record(part, 6, 0, 0, "Item");
        record(part, 6, 1, 0, "Amount");
        int line = 1;
        for (Map.Entry<String, Double> row : nextRows().entrySet()) {
            record(part, 0, line++, 0, 0);
            record(part, 6, 0, 0, row.getKey());
            record(part, 5, 1, 0, row.getValue());
        }
        record(part, 146);
        byte[] relations = Stream.of("officeDocument", "worksheet")
                .map(type -> "<Relationship Id='" + type + "' Type='/" + type + "' Target='a.bin'/>")
                .collect(Collectors.joining("", "<r>", "</r>"))
                .getBytes(UTF_8);
        return PackedBytes.zip(Map.of(
                "[Content_Types].xml",
                new byte[0],
                "_rels/.rels",
                relations,
                "_rels/a.bin.rels",
                relations,
                "a.bin",
                part.toByteArray()));
    }

    private static void record(ByteArrayOutputStream part, int type, Object... fields) {
        byte[] bytes = new byte[127];
        ByteBuffer data = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (Object field : fields) {
            if (field instanceof String text) {
                data.putInt(text.length()).put(text.getBytes(UTF_16LE));
            } else if (field instanceof Double number) {
                data.putDouble(number);
            } else {
                data.putInt((Integer) field);
            }
        }
        part.writeBytes(new byte[] {(byte) (type | 0x80), (byte) (type >> 7), (byte) data.position()});
        part.write(bytes, 0, data.position());
    }
}
