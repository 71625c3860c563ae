package io.landfall.format.dbf;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.container.Container;
import io.landfall.format.record.Format;
import io.landfall.format.record.RecordReader;
import io.landfall.format.text.TextCharset;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Tables of dBase III to V, FoxPro and Visual FoxPro. */
public final class DbfFormat implements Format {

    @Override
    public FileFormat id() {
        return FileFormat.DBF;
    }

    @Override
    public boolean recognises(Container.Document document, String head) {
        return DbfHeader.begins(head);
    }

    @Override
    public Optional<Message> missingEnd(Upload upload) throws IOException {
        byte[] head = upload.bytes().first(2 * DbfHeader.BLOCK);
        return DbfHeader.begins(new String(head, StandardCharsets.ISO_8859_1))
                        && upload.bytes().length() < DbfHeader.fileLength(head)
                ? Optional.of(Message.of("dbf.incomplete"))
                : Optional.empty();
    }

    @Override
    public RecordReader open(DatasetContract contract, Container container, int entry, Syntax syntax)
            throws IOException {
        Charset charset = Charset.forName(
                syntax.signs().isEmpty()
                        ? TextCharset.find(declaredCharset(container, entry), texts(container, entry), List.of())
                        : syntax.signs());
        InputStream in = container.open(entry);
        return new DbfReader(in, DbfHeader.read(in, charset), charset, contract);
    }

    /** The charset that the header of a table names, which is often missing or wrong. */
    public static String declaredCharset(Container container, int entry) throws IOException {
        return DbfHeader.charset(container.head(entry));
    }

    /** The names and the first texts of a table, a line for each, from which its charset can be found. */
    public static InputStream texts(Container container, int entry) throws IOException {
        try (InputStream in = container.open(entry)) {
            DbfHeader header = DbfHeader.read(in, StandardCharsets.ISO_8859_1);
            StringBuilder texts = new StringBuilder();
            header.fields().forEach(field -> texts.append(field.name()).append('\n'));
            byte[] record = new byte[header.recordLength()];
            while (texts.length() < 1 << 20 && in.readNBytes(record, 0, record.length) == record.length) {
                header.fields().stream()
                        .filter(field -> field.type() == 'C')
                        .map(field -> new String(record, field.offset(), field.length(), StandardCharsets.ISO_8859_1)
                                .replace('\0', ' ')
                                .strip())
                        .filter(text -> text.chars().anyMatch(sign -> sign > 0x7F))
                        .forEach(text -> texts.append(text).append('\n'));
            }
            return new ByteArrayInputStream(texts.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
    }
}
