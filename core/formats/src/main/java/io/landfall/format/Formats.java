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
import io.landfall.format.container.FileSignature;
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
import io.landfall.format.text.ControlBytes;
import io.landfall.format.xls.XlsFormat;
import io.landfall.format.xlsx.XlsxFormat;
import io.landfall.format.xml.XmlFormat;
import io.landfall.format.xmlss.XmlSpreadsheetFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /** The formats without sheets whose files are no texts. */
    private static final Set<FileFormat> BINARY = Set.of(FileFormat.PARQUET, FileFormat.AVRO, FileFormat.DBF);

    /** The start of OFX 1, which is SGML, and of OFX 2, without spaces. */
    private static final Pattern OFX = Pattern.compile("(?i)OFXHEADER:|(<\\?xml[^>]*>)?<(\\?OFX|OFX>)");

    private Formats() {}

    public static Format of(FileFormat id) {
        return ALL.stream().filter(format -> format.id() == id).findFirst().orElseThrow();
    }

    /**
     * The format of an entry, by its content.
     *
     * @throws UnreadableFileException if it is a known kind of file that Landfall does not read
     */
    public static FileFormat recognise(Container container, int entry) throws IOException {
        FileFormat format = of(container, entry);
        // Delimited text is judged by all its bytes, when its charset is found. Another text may only seem to begin
        // here.
        Optional<UnreadableFileException> refusal = format == FileFormat.XLS
                ? Optional.empty()
                : refusal(container.head(entry), format != FileFormat.CSV && isText(format));
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return format;
    }

    /** The refusal of an entry whose first bytes show a foreign kind of file, or binary content where a text is declared. */
    public static Optional<UnreadableFileException> foreign(FileFormat declared, Container container, int entry)
            throws IOException {
        byte[] head = container.head(entry);
        // An archive in an archive has a refusal of its own.
        boolean isArchive = FileSignature.kindOf(head, head.length) != Container.Kind.PLAIN;
        return refusal(head, !isArchive && isText(declared) && isText(of(container, entry)));
    }

    /** Whether {@link #foreign} may refuse a text with these first {@link Container#HEAD} bytes. */
    public static boolean seemsForeign(byte[] head) {
        return refusal(head, true).isPresent();
    }

    private static Optional<UnreadableFileException> refusal(byte[] head, boolean mustBeText) {
        return ForeignFormat.refusal(new String(head, StandardCharsets.ISO_8859_1))
                .or(() -> mustBeText && ControlBytes.areBinary(head)
                        ? Optional.of(ControlBytes.refusal())
                        : Optional.empty());
    }

    private static boolean isText(FileFormat format) {
        return format == FileFormat.HTML
                || format == FileFormat.XML_SPREADSHEET
                || !(format.hasSheets() || BINARY.contains(format));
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
