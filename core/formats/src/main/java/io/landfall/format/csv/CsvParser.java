package io.landfall.format.csv;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.text.SignFinder;
import java.util.Arrays;

/**
 * Finds the fields of delimited records in a block of bytes, by the same grammar that landing cut the file by. Makes no
 * objects for rows or fields.
 */
public final class CsvParser {
    private static final byte LF = '\n';
    private static final byte CR = '\r';

    /** Equal to no byte. */
    private static final int NO_BYTE = 256;

    private final int delimiter;
    private final int quote;
    private final int escape;
    private final int comment;
    private final int[] columnOfField;

    /** Whether {@link FieldEnds} can search this dialect. */
    private final boolean byWords;

    private final FieldEnds ends;
    private long line;
    private boolean afterCr;

    /** Line breaks inside the record that is being parsed. */
    private long breaks;

    /** Whether the field that is being parsed holds doubled quotes or escapes. */
    private boolean escaped;

    /**
     * A parser for one range.
     *
     * @param columnOfField for each field of the file the contract's column, or -1
     * @param firstLine line that the range starts in
     */
    public CsvParser(CsvDialect dialect, int[] columnOfField, long firstLine) {
        this.delimiter = dialect.delimiter();
        this.quote = sign(dialect.quote());
        this.escape = sign(dialect.escape());
        this.comment = sign(dialect.comment());
        this.columnOfField = columnOfField.clone();
        this.byWords = FieldEnds.canSearch(dialect);
        this.ends = new FieldEnds(dialect);
        this.line = firstLine;
    }

    /** The text of a field that was reported as escaped. */
    public static byte[] unescaped(byte[] data, int start, int length, CsvDialect dialect) {
        int quote = sign(dialect.quote());
        int escape = sign(dialect.escape());
        boolean quoted = start > 0 && data[start - 1] == quote;
        byte[] plain = new byte[length];
        int used = 0;
        int end = start + length;
        for (int i = start; i < end; i++) {
            if (data[i] == escape && i + 1 < end) {
                i++;
            } else if (quoted && data[i] == quote) {
                i++; // a doubled quote stands for one
            }
            plain[used++] = data[i];
        }
        return Arrays.copyOf(plain, used);
    }

    /** The line in which the next record starts. */
    long line() {
        return line;
    }

    private static int sign(char sign) {
        return sign == CsvDialect.NONE ? NO_BYTE : sign;
    }

    /**
     * Adds whole records to a batch until it is full or the bytes end.
     *
     * @param from first byte
     * @param to byte after the last
     * @param isEnd whether no more bytes follow in the range, so that the last record needs no line end
     * @return the byte after the last that was taken; a record that isn't whole yet is left
     */
    public int parse(FieldSink batch, int from, int to, boolean isEnd) {
        return parse(batch, from, to, isEnd, byWords);
    }

    /** {@link #parse} byte by byte, as a reference for tests. */
    public int parseBytes(FieldSink batch, int from, int to, boolean isEnd) {
        return parse(batch, from, to, isEnd, false);
    }

    private int parse(FieldSink batch, int from, int to, boolean isEnd, boolean fast) {
        byte[] data = batch.data();
        ends.begin(data, to);
        int position = from;
        while (position < to && !batch.isFull()) {
            position = fast ? regularRecords(batch, position, to) : position;
            if (position == to || batch.isFull()) {
                break;
            }
            byte first = data[position];
            if (first == LF || first == CR) {
                if (!(first == LF && afterCr)) {
                    line++; // an empty line is no record
                }
                afterCr = first == CR;
                position++;
                continue;
            }
            int end = first == comment ? comment(data, position, to, isEnd) : record(batch, data, position, to, isEnd);
            if (end < 0) {
                return position;
            }
            position = end;
        }
        return position;
    }

    /** Passes over a comment and its line end; gives the byte after it, or -1 if it isn't whole. */
    private int comment(byte[] data, int from, int to, boolean isEnd) {
        int i = from;
        while (i < to && data[i] != LF && data[i] != CR) {
            i++;
        }
        return i >= to && !isEnd ? -1 : lineEnd(data, i, to);
    }

    private int lineEnd(byte[] data, int at, int to) {
        if (at >= to) {
            return at;
        }
        line++;
        afterCr = data[at] == CR;
        return at + 1;
    }

    /** Parses one record and its line end; gives the byte after it, or -1 if it isn't whole. */
    private int record(FieldSink batch, byte[] data, int recordStart, int to, boolean isEnd) {
        int i = recordStart;
        int field = 0;
        boolean malformed = false;
        breaks = 0;
        while (true) {
            int start = i;
            int length;
            escaped = false;
            if (i < to && data[i] == quote) {
                start = i + 1;
                i = closingQuote(data, start, to, isEnd);
                if (i < 0) {
                    return -1;
                }
                length = i++ - start;
                int closed = i;
                i = fieldEnd(data, i, to);
                malformed |= i > closed;
            } else {
                i = fieldEnd(data, i, to);
                length = i - start;
            }
            if (i >= to && !isEnd) {
                return -1;
            }
            field(batch, field++, start, start + length, escaped);
            if (i >= to || data[i] != delimiter) {
                break;
            }
            i++;
        }
        endRow(batch, recordStart, i, field, malformed);
        return lineEnd(data, i, to);
    }

    private void endRow(FieldSink batch, int start, int end, int fields, boolean malformed) {
        if (malformed) {
            batch.endMisquoted(start, end - start, fields, line);
        } else {
            batch.endRow(start, end - start, fields, line);
        }
        line += breaks;
        breaks = 0;
    }

    /** Takes records for as long as {@link FieldEnds} finds their line ends. Returns the start of the first other one. */
    private int regularRecords(FieldSink batch, int from, int to) {
        byte[] data = batch.data();
        int recordStart = from;
        int fieldStart = from;
        int field = 0;
        ends.restart();
        for (int base = from; base < to && !ends.isStopped(); base += SignFinder.WIDTH) {
            long signs = ends.ofFields(base);
            long quoted = ends.quoted();
            long doubled = ends.escaped();
            for (; signs != 0; signs &= signs - 1) {
                int bit = Long.numberOfTrailingZeros(signs);
                int at = base + bit;
                byte sign = data[at];
                if (sign == delimiter || at > recordStart) {
                    int quotes = (int) (quoted >>> bit) & 1;
                    field(batch, field++, fieldStart + quotes, at - quotes, ((doubled >>> bit) & 1) != 0);
                }
                fieldStart = at + 1;
                if (sign != delimiter) {
                    endLine(batch, recordStart, at, field, sign);
                    recordStart = fieldStart;
                    field = 0;
                    if (batch.isFull()) {
                        return recordStart;
                    }
                }
            }
        }
        return recordStart;
    }

    private void field(FieldSink batch, int field, int start, int end, boolean isEscaped) {
        if (field < columnOfField.length && columnOfField[field] >= 0) {
            batch.field(columnOfField[field], start, end - start, isEscaped);
        }
    }

    private void endLine(FieldSink batch, int start, int end, int fields, byte lineEnd) {
        if (end > start) {
            batch.endRow(start, end - start, fields, line++);
        } else if (lineEnd == CR || !afterCr) {
            line++; // an empty line is no record
        }
        afterCr = lineEnd == CR;
    }

    /** The quote that closes the field, or -1 if it isn't there or may still be the first half of a doubled one. */
    private int closingQuote(byte[] data, int from, int to, boolean isEnd) {
        int i = from;
        while (true) {
            while (i < to && data[i] != quote && data[i] != escape) {
                countBreak(data, i, to);
                i++;
            }
            if (i >= to || (i + 1 >= to && !isEnd)) {
                return -1;
            }
            if (data[i] == escape) {
                escaped = true;
                if (i + 1 < to) {
                    countBreak(data, i + 1, to);
                }
                i += 2;
            } else if (i + 1 < to && data[i + 1] == quote) {
                escaped = true;
                i += 2;
            } else {
                return i;
            }
        }
    }

    private void countBreak(byte[] data, int at, int to) {
        if (data[at] == LF || (data[at] == CR && !(at + 1 < to && data[at + 1] == LF))) {
            breaks++;
        }
    }

    private int fieldEnd(byte[] data, int from, int to) {
        int i = from;
        while (i < to && data[i] != delimiter && data[i] != LF && data[i] != CR) {
            i = data[i] == escape ? behindEscaped(data, i + 1, to) : i + 1;
        }
        return Math.min(i, to);
    }

    /** The byte behind the escaped one, or behind the escaped CRLF. */
    private int behindEscaped(byte[] data, int at, int to) {
        escaped = true;
        if (at >= to) {
            return at;
        }
        if (data[at] == LF || data[at] == CR) {
            breaks++;
            if (data[at] == CR && at + 1 < to && data[at + 1] == LF) {
                return at + 2;
            }
        }
        return at + 1;
    }
}
