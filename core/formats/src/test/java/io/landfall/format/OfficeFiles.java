package io.landfall.format;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.container.Container;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.sheet.RecentBooks;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.generator.PackedBytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;

/** Writes small files of the office formats, and shows the cells that are decoded from them. */
public final class OfficeFiles {
    /** A file on the disk. */
    record Local(Path path, long length) implements Original {
        @Override
        public SeekableByteChannel open() throws IOException {
            return Files.newByteChannel(path);
        }
    }

    private OfficeFiles() {}

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** A workbook of the parts for a sheet and its texts. Styles 1 to 4 are a date, a time, a percentage and a code. */
    public static byte[] xlsx(String sheet, String strings) {
        return PackedBytes.zip(new TreeMap<>(Map.of(
                "xl/workbook.xml",
                utf8("<workbook><sheet name='s' id='1'/></workbook>"),
                "xl/_rels/workbook.xml.rels",
                utf8(
                        "<r><Relationship Id='1' Type='/worksheet' Target='sheet.xml'/><Relationship Id='2' Type='/styles' Target='styles.xml'/></r>"),
                "xl/styles.xml",
                utf8("<s><numFmt numFmtId='164' formatCode='0000'/><cellXfs><xf/><xf numFmtId='14'/>"
                        + "<xf numFmtId='21'/><xf numFmtId='9'/><xf numFmtId='164'/></cellXfs></s>"),
                "xl/sharedStrings.xml",
                utf8(strings),
                "xl/sheet.xml",
                utf8(sheet))));
    }

    public static byte[] ods(String styles, String tables) {
        return PackedBytes.zip(new TreeMap<>(Map.of(
                "mimetype",
                new byte[0],
                "content.xml",
                utf8("<d xmlns:calcext='c'>" + styles + "<spreadsheet>" + tables + "</spreadsheet></d>"))));
    }

    public static byte[] xmlSpreadsheet(String content) {
        return utf8("<?xml version='1.0'?><Workbook xmlns='urn:schemas-microsoft-com:office:spreadsheet'>" + content
                + "</Workbook>");
    }

    /** A record of XLS, from words of 16 bits. */
    public static byte[] biff(int id, int... words) {
        ByteBuffer record = ByteBuffer.allocate(4 + 2 * words.length).order(ByteOrder.LITTLE_ENDIAN);
        record.putChar((char) id).putChar((char) (2 * words.length));
        IntStream.of(words).forEach(word -> record.putChar((char) word));
        return record.array();
    }

    /** A workbook from its global records and those of its sheet. */
    public static byte[] xls(List<byte[]> globals, List<byte[]> sheet) throws IOException {
        List<InputStream> records = Stream.of(
                        List.of(biff(0x809, 0x600, 5), biff(0x85, 0, 0, 0, 0x101, 's')),
                        globals,
                        List.of(biff(0xA), biff(0x809, 0x600, 0x10)),
                        sheet,
                        List.of(biff(0xA)))
                .flatMap(List::stream)
                .<InputStream>map(ByteArrayInputStream::new)
                .toList();
        return compound("Workbook", new SequenceInputStream(Collections.enumeration(records)));
    }

    public static byte[] compound(String name, InputStream content) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (POIFSFileSystem files = new POIFSFileSystem()) {
            files.createDocument(content, name);
            files.writeFilesystem(file);
        }
        return file.toByteArray();
    }

    /** A table from fields such as {@code a:C:10}, with {@code :null} if they have a flag, and from records with their marks. */
    public static byte[] dbf(int language, String fields, byte[]... records) {
        List<String> all = List.of(fields.split(" "));
        int header = 33 + 32 * all.size();
        ByteBuffer file =
                ByteBuffer.allocate(header + records.length * records[0].length).order(ByteOrder.LITTLE_ENDIAN);
        file.put(new byte[] {0x30, 26, 3, 1})
                .putInt(records.length)
                .putChar((char) header)
                .putChar((char) records[0].length)
                .put(29, (byte) language);
        for (int i = 0; i < all.size(); i++) {
            String[] field = all.get(i).split(":", -1);
            int at = 32 + 32 * i;
            file.put(at, utf8(field[0]))
                    .put(at + 11, utf8(field[1]))
                    .putChar(at + 16, (char) Integer.parseInt(field[2]))
                    .put(at + 18, (byte) (field.length > 3 ? 2 : 0));
        }
        file.position(header - 1).put((byte) '\r');
        Stream.of(records).forEach(file::put);
        return file.array();
    }

    public static FileFormat formatOf(byte[] file) throws IOException {
        try (Container container = Container.open(new BytesOriginal(file), ContentLimits.DEFAULT)) {
            return Formats.of(container, 0);
        }
    }

    /** The reason for which a file is refused. */
    public static String refusal(byte[] file) throws IOException {
        try {
            return "none: "
                    + ReadRecords.of(FormatContract.texts(formatOf(file), "a"), file)
                            .rows();
        } catch (UnreadableFileException e) {
            return e.reason();
        }
    }

    public static List<String> cells(byte[] file) throws IOException {
        return cells((BookFormat) Formats.of(formatOf(file)), new BytesOriginal(file));
    }

    /** A line for each sheet that has a name, and for each row, with merged cells repeated. Texts have no type before them. */
    public static List<String> cells(BookFormat format, Original file) throws IOException {
        List<String> lines = new ArrayList<>();
        try (Container container = Container.open(file, ContentLimits.DEFAULT)) {
            for (Sheet sheet : format.book(container, 0).sheets()) {
                if (!sheet.name().isEmpty()) {
                    lines.add(sheet.name() + (sheet.isHidden() ? " hidden" : ""));
                }
                Set<Integer> hidden = sheet.hiddenLines().boxed().collect(Collectors.toSet());
                sheet.grid(IntStream.range(0, 32).toArray(), 1, true)
                        .read(row -> lines.add(row.line()
                                + (hidden.contains((int) row.line()) ? " hidden" : "")
                                + (row.hasSum() ? " sum: " : ": ")
                                + shown(row)));
            }
            RecentBooks.forget(container);
        }
        return lines;
    }

    private static String shown(Row row) {
        return IntStream.range(0, row.extent())
                .mapToObj(field -> (row.type(field).isWritten() ? "" : row.type(field) + " ")
                        + row.cells().get(field))
                .collect(Collectors.joining("|"));
    }
}
