package io.landfall.reading.landed;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.format.csv.TextGrid;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.header.ColumnPresence;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the header record and holds it against the contract. */
public final class Header {
    static final int MAX_FIELDS = TextGrid.MAX_FIELDS;

    private Header() {}

    /** The fields' names in a header record, in the file's order, with the contract's replacements made. */
    public static List<String> names(byte[] record, CsvDialect dialect) throws UnreadableFileException {
        return fields(record, dialect).stream().map(dialect.header().renaming()).toList();
    }

    /** Names for the fields of files without a header: those of the columns that stand at their positions. */
    public static List<String> positional(byte[] firstRecord, DatasetContract contract, CsvDialect dialect)
            throws UnreadableFileException {
        int fields = firstRecord.length == 0
                ? contract.columns().stream().mapToInt(Column::position).max().orElse(0)
                : fields(firstRecord, dialect).size();
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= fields; i++) {
            int position = i;
            names.add(contract.columns().stream()
                    .filter(column -> column.position() == position)
                    .map(Column::source)
                    .findFirst()
                    .orElse(""));
        }
        return names;
    }

    /** A record's fields as text. */
    public static List<String> fields(byte[] record, CsvDialect dialect) throws UnreadableFileException {
        String text = decode(record, dialect.charset());
        List<String> fields = new ArrayList<>();
        StringBuilder field = new StringBuilder();
        boolean quoted = false;
        boolean started = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == dialect.escape() && c != CsvDialect.NONE && i + 1 < text.length()) {
                field.append(text.charAt(++i));
                started = true;
            } else if (c == dialect.quote() && c != CsvDialect.NONE && (quoted || !started)) {
                started = true;
                if (quoted && i + 1 < text.length() && text.charAt(i + 1) == c) {
                    field.append(c);
                    i++;
                } else {
                    quoted = !quoted;
                }
            } else if (c == dialect.delimiter() && !quoted) {
                fields.add(field.toString().strip());
                field.setLength(0);
                started = false;
                if (fields.size() >= MAX_FIELDS) {
                    throw new UnreadableFileException(
                            "too-many-columns",
                            Message.of("text.many-columns")
                                    .with("max", MAX_FIELDS)
                                    .with("delimiter", c));
                }
            } else {
                started = true;
                field.append(c);
            }
        }
        fields.add(field.toString().strip());
        return fields;
    }

    private static String decode(byte[] record, String charset) throws UnreadableFileException {
        try {
            return Charset.forName(charset)
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(ByteBuffer.wrap(record))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new UnreadableFileException(
                    "charset", Message.of("text.header-charset").with("charset", charset));
        }
    }

    /** For each field of the file the contract's column that it fills, or -1. */
    public static int[] columnOfField(List<String> header, DatasetContract contract) {
        List<String> sources = contract.columns().stream()
                .map(column -> column.position() > 0 || column.fromName().isPresent() ? "" : column.source())
                .toList();
        Map<String, Integer> indexes = new HashMap<>();
        for (int c = 0; c < sources.size(); c++) {
            indexes.putIfAbsent(sources.get(c), c);
        }
        int[] columns = header.stream()
                .mapToInt(name -> name.isEmpty() ? -1 : indexes.getOrDefault(name, -1))
                .toArray();
        for (int c = 0; c < sources.size(); c++) {
            int position = contract.columns().get(c).position();
            if (position > 0 && position <= columns.length) {
                columns[position - 1] = c;
            }
        }
        return columns;
    }

    /**
     * Refuses a file that lacks a mandatory column, that names a declared column twice, or that has columns which its
     * contract doesn't want.
     *
     * @return warnings about a file that is accepted
     */
    public static List<Message> check(List<String> header, DatasetContract contract) throws UnreadableFileException {
        int[] columnOfField = columnOfField(header, contract);
        refuseAmbiguous(header, contract);
        BitSet found = new BitSet();
        Arrays.stream(columnOfField).filter(column -> column >= 0).forEach(found::set);
        List<Column> missing = new ArrayList<>();
        for (int c = 0; c < contract.columns().size(); c++) {
            if (!found.get(c)) {
                missing.add(contract.columns().get(c));
            }
        }
        List<Message> unexpected = new ArrayList<>();
        for (int i = 0; i < columnOfField.length; i++) {
            if (columnOfField[i] < 0) {
                unexpected.add(ColumnPresence.called(header.get(i), i));
            }
        }
        return ColumnPresence.check(missing, unexpected, header, contract);
    }

    private static void refuseAmbiguous(List<String> header, DatasetContract contract) throws UnreadableFileException {
        Map<String, Long> counts = new HashMap<>();
        header.forEach(name -> counts.merge(name, 1L, Long::sum));
        for (Column column : contract.columns()) {
            long times = column.position() > 0 || column.fromName().isPresent()
                    ? 1
                    : counts.getOrDefault(column.source(), 0L);
            if (times > 1) {
                throw new UnreadableFileException(
                        "duplicate-column",
                        Message.of("text.duplicate-column")
                                .with("column", column.source())
                                .with("times", times));
            }
        }
    }
}
