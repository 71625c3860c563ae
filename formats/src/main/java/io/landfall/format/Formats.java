package io.landfall.format;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.format.avro.AvroFormat;
import io.landfall.format.bank.BankFormat;
import io.landfall.format.container.Container;
import io.landfall.format.csv.CsvFormat;
import io.landfall.format.dbf.DbfFormat;
import io.landfall.format.html.HtmlFormat;
import io.landfall.format.json.JsonArrayFormat;
import io.landfall.format.json.JsonLinesFormat;
import io.landfall.format.lvm.LvmFormat;
import io.landfall.format.ods.OdsFormat;
import io.landfall.format.parquet.ParquetFormat;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.xls.XlsFormat;
import io.landfall.format.xlsx.XlsxFormat;
import io.landfall.format.xml.XmlFormat;
import io.landfall.format.xmlss.XmlSpreadsheetFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The list of all formats. */
public final class Formats {

    /** In the order in which they are asked whether they recognise a content. */
    private static final List<Format> ALL = List.of(
            new XlsxFormat(),
            new XlsFormat(),
            new OdsFormat(),
            new ParquetFormat(),
            new AvroFormat(),
            new DbfFormat(),
            new XmlSpreadsheetFormat(),
            new HtmlFormat(),
            new XmlFormat(),
            new JsonArrayFormat(),
            new JsonLinesFormat(),
            new BankFormat(),
            new LvmFormat(),
            new CsvFormat());

    /** What people take for tables, by how it begins. */
    private static final Map<String, Message> NO_TABLES =
            Map.of("%pdf", Message.of("draft.pdf"), "{\\rtf", Message.of("draft.rich-text"));

    /** The start of OFX 1, which is SGML, and of OFX 2, without spaces. */
    private static final Pattern OFX = Pattern.compile("(?i)OFXHEADER:|(<\\?xml[^>]*>)?<(\\?OFX|OFX>)");

    private Formats() {}

    /** The descriptor of a format. */
    public static Format of(FileFormat id) {
        return ALL.stream().filter(format -> format.id() == id).findFirst().orElseThrow();
    }

    /**
     * The format of an entry, by its content.
     *
     * @throws UnreadableFileException if it is a known kind of document that is no table
     */
    public static FileFormat recognise(Container container, int entry) throws IOException {
        String text = Format.printable(new String(container.head(entry), StandardCharsets.ISO_8859_1))
                .toLowerCase(Locale.ROOT);
        for (Map.Entry<String, Message> other : NO_TABLES.entrySet()) {
            if (text.startsWith(other.getKey())) {
                throw new UnreadableFileException(
                        "no-table", Message.of("draft.no-table").with("kind", other.getValue()));
            }
        }
        return of(container, entry);
    }

    /** The same, with delimited text for whatever is of no format. */
    public static FileFormat of(Container container, int entry) throws IOException {
        Container.Document document = container.document(entry);
        String head = new String(container.head(entry), StandardCharsets.ISO_8859_1);
        return ALL.stream()
                .filter(format -> format.recognises(document, head))
                .findFirst()
                .orElseThrow()
                .id();
    }

    /** Refuses what is read as text or XML, but gives no useful rows unless a contract says where they are. */
    public static void refuseForDraft(Container container, int entry) throws IOException {
        if (OFX.matcher(Format.printable(new String(container.head(entry), StandardCharsets.ISO_8859_1)))
                .lookingAt()) {
            throw new UnreadableFileException("no-table", Message.of("draft.ofx"));
        }
    }

    /** Decodes an entry whose format has sheets; see {@link BookFormat#book}. */
    public static Book book(FileFormat format, Container container, int entry) throws IOException {
        return ((BookFormat) of(format)).book(container, entry);
    }

    /**
     * Opens an entry as its contract declares it. Closing the reader releases all its resources.
     *
     * @param contract its format must not be CSV
     * @throws UnreadableFileException if the entry isn't in the contract's format
     * @throws IOException if the file system fails
     */
    public static RecordReader open(DatasetContract contract, Container container, int entry) throws IOException {
        return of(contract.format())
                .open(
                        contract,
                        container,
                        entry,
                        Syntax.ofRecords(contract.place().orElse("")));
    }

    /** Opens an entry with named fields by its layout. */
    public static RecordReader open(DatasetContract contract, Container container, FileFormat format, Table table)
            throws IOException {
        List<Column> columns = contract.columns().stream()
                .map(column -> column.writtenAs(
                        table.fields().sources().getOrDefault(column.name(), column.source()),
                        column.position(),
                        column.type()))
                .toList();
        Optional<String> place = Optional.of(table.syntax().place()).filter(path -> !path.isEmpty());
        return of(format).open(contract.writtenAs(format, place, columns), container, table.entry(), table.syntax());
    }
}
