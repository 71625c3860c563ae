package io.landfall.format.dbf;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordReader;
import io.landfall.format.record.RecordSink;
import io.landfall.format.record.Row;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the records of a table that are not marked as deleted. A record's line is its number. Memo fields are in another file,
 * so they count as unknown columns.
 */
final class DbfReader implements RecordReader {

    private static final Pattern NUMBER = Pattern.compile("[-+]?(\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d{1,2})?");
    private static final int JULIAN_1970 = 2_440_588;

    private final InputStream in;
    private final DbfHeader header;
    private final Charset charset;
    private final RecordBuilder record;
    private final List<DbfHeader.Field> readable;
    private final Optional<DbfHeader.Field> nullFlags;
    private long number;

    DbfReader(InputStream in, DbfHeader header, Charset charset, DatasetContract contract) {
        this.in = in;
        this.header = header;
        this.charset = charset;
        this.record = new RecordBuilder(contract, true);
        this.readable = header.fields().stream().filter(DbfReader::isReadable).toList();
        this.nullFlags =
                header.fields().stream().filter(field -> field.type() == '0').findFirst();
    }

    private static boolean isReadable(DbfHeader.Field field) {
        return switch (field.type()) {
            case 'C', 'N', 'F', 'D', 'L' -> true;
            case 'I' -> field.length() == Integer.BYTES;
            case 'B', 'Y', 'T' -> field.length() == Long.BYTES;
            default -> false;
        };
    }

    @Override
    public List<String> fields() {
        return record.paths().names();
    }

    @Override
    public List<String> unexpected() {
        return record.paths()
                .unexpected(header.fields().stream()
                        .filter(field -> field.type() != '0')
                        .map(DbfHeader.Field::name)
                        .toList());
    }

    @Override
    public List<String> missing() {
        return record.paths()
                .missing(
                        name -> readable.stream().anyMatch(field -> field.name().equals(name)));
    }

    @Override
    public boolean read(RecordSink sink) throws IOException {
        while (number < header.records() && !sink.isFull()) {
            byte[] bytes = DbfHeader.exactly(in, header.recordLength());
            number++;
            if (bytes[0] != ' ' && bytes[0] != '*' && bytes[0] != 0) {
                throw new UnreadableFileException(
                        "corrupt", Message.of("dbf.record").with("record", number));
            }
            if (bytes[0] != '*') {
                emit(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN), sink);
            }
        }
        if (number == header.records()) {
            checkEnd();
        }
        return number < header.records();
    }

    private void checkEnd() throws IOException {
        byte[] more = in.readNBytes(header.recordLength());
        if (more.length == header.recordLength() && (more[0] == ' ' || more[0] == '*')) {
            throw new UnreadableFileException(
                    "corrupt", Message.of("dbf.more-records").with("count", number));
        }
        in.transferTo(OutputStream.nullOutputStream()); // the checksum of an archive is at its end
    }

    private void emit(ByteBuffer bytes, RecordSink sink) throws UnreadableFileException {
        record.begin();
        record.startObject();
        for (DbfHeader.Field field : readable) {
            record.name(field.name());
            int bit = field.nullBit();
            if (bit >= 0
                    && nullFlags
                            .filter(flags -> bit / Byte.SIZE < flags.length()
                                    && ((bytes.get(flags.offset() + bit / Byte.SIZE) >> (bit % Byte.SIZE)) & 1) == 1)
                            .isPresent()) {
                record.missing();
            } else {
                value(field, bytes);
            }
        }
        record.endObject();
        record.finish(number, sink);
    }

    private void value(DbfHeader.Field field, ByteBuffer bytes) throws UnreadableFileException {
        int at = field.offset();
        switch (field.type()) {
            case 'I' -> record.number(String.valueOf(bytes.getInt(at)));
            case 'B' -> record.number(ShortestDecimal.of(bytes.getDouble(at)));
            case 'Y' -> record.number(BigDecimal.valueOf(bytes.getLong(at), 4).toPlainString());
            case 'T' -> timestamp(bytes.getInt(at), bytes.getInt(at + Integer.BYTES));
            default -> written(field.type(), text(field, bytes));
        }
    }

    private String text(DbfHeader.Field field, ByteBuffer bytes) throws UnreadableFileException {
        String text = new String(bytes.array(), bytes.arrayOffset() + field.offset(), field.length(), charset);
        if (text.indexOf('\uFFFD') >= 0
                && fields().contains(field.name())
                && !charset.encode(text).equals(bytes.slice(field.offset(), field.length()))) {
            throw new UnreadableFileException(
                    "charset",
                    Message.of("dbf.charset")
                            .with("record", number)
                            .with("column", UntrustedText.line(field.name(), 100))
                            .with("charset", charset.name()));
        }
        return Row.trimmed(text);
    }

    /** FoxPro keeps seconds, with noise in the milliseconds. */
    private void timestamp(int julianDay, int millis) {
        if (julianDay == 0 || julianDay == 0x20202020) {
            record.missing();
        } else {
            record.timestamp(
                    LocalDate.ofEpochDay((long) julianDay - JULIAN_1970)
                            .atStartOfDay()
                            .plusSeconds(Math.round(millis / 1_000.0)),
                    false);
        }
    }

    private void written(char type, String text) {
        if (text.isEmpty()
                || (type != 'C' && (text.equals("?") || text.equals(".")))
                || (type == 'D' && text.equals("00000000"))) {
            record.missing();
        } else if (type == 'L' && text.matches("[TtYyFfNn]")) {
            record.bool("TtYy".contains(text));
        } else if (type == 'D') {
            day(text);
        } else if (type != 'C' && NUMBER.matcher(text).matches()) {
            record.number(new BigDecimal(text).toPlainString());
        } else {
            record.text(text);
        }
    }

    private void day(String text) {
        try {
            record.day(LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE));
        } catch (DateTimeParseException e) {
            record.text(text); // validation rejects it
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
