package io.landfall.drafting.sample;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.csv.CsvParser;
import io.landfall.format.csv.FieldSink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Splits a text into records without decoding them, and copies those of a {@link ShortText}. A record is copied with the line breaks
 * before it, and only when it can no longer be one of the last.
 */
final class PickRecords implements FieldSink {
    /** More than the search for a header reads. */
    private static final int HEAD_RECORDS = 1_300;

    private static final int MAX_HEAD_BYTES = 16 << 20;

    /** Notes and signatures may follow a total. A power of two. */
    private static final int LAST_RECORDS = 64;

    /** For so many bytes of the head, one is taken from even places. */
    private static final int HEAD_PER_PLACE = 4;

    /** What only the records behind the head have is so many times rarer among the picked ones. */
    static final int WEIGHT_OF_REST = HEAD_PER_PLACE + 1;

    private static final int BLOCK = 1 << 20;
    private static final int MAX_BYTES = 48 << 20;

    private final SampleSize size;
    private final long length;
    private final byte[] data = new byte[BLOCK + Long.BYTES];
    private final ByteArrayOutputStream picked = new ByteArrayOutputStream();
    private final SeenCells[] fields = new SeenCells[FileSample.MAX_COLUMNS + 1];

    /** The numbers of fields and of lines that records have. */
    private final HashCounts outlines = new HashCounts();

    /** The ends of the last records, and whether they are wanted. */
    private final int[] ends = new int[LAST_RECORDS];

    private final boolean[] wanted = new boolean[LAST_RECORDS];

    /** The bytes of the text before the data. */
    private long offset;

    /** The data before this byte is copied or passed over. */
    private int settled;

    private long records;
    private long omitted;
    private long cells;
    private long compared = -1;
    private long lastLine;
    private long headLines;
    private long headBytes;
    private long nextPlace;
    private boolean isBehindHead;
    private boolean isUnusual;
    private boolean isMisquoted;

    /**
     * The records that were picked.
     *
     * @param headLines up to this line, none is omitted
     * @param repeated the fields with two equal values among the first {@link SampleSize#cells}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Picked(byte[] bytes, long headLines, long omitted, BitSet repeated) {
        InputStream open() {
            return new ByteArrayInputStream(bytes);
        }
    }

    /** The length of a compressed text is that of its file. */
    PickRecords(SampleSize size, long length) {
        this.size = size;
        this.length = length;
    }

    /** Goes on at a later byte of the text, behind its head, and knows what the other one has seen so far. */
    private PickRecords(PickRecords earlier, long start) {
        this(earlier.size, earlier.length);
        Arrays.setAll(fields, field -> earlier.fields[field] == null ? null : earlier.fields[field].copy());
        offset = start;
        cells = earlier.cells;
        headBytes = earlier.headBytes;
        isBehindHead = true;
    }

    /** Empty if the text is short, if its quotes are broken, or if too much of it is unusual. */
    Optional<Picked> read(InputStream in, CsvDialect dialect, SecondHalf half) throws IOException {
        CsvParser parser =
                new CsvParser(dialect, IntStream.range(0, fields.length).toArray(), 1);
        int parsed = 0;
        int end = 0;
        while (true) {
            if (isBehindHead && cells >= size.cells()) {
                half.offer(offset + end, dialect, start -> new PickRecords(this, start));
            }
            int wantedEnd = (int) Math.min(BLOCK, half.start() - offset);
            end += in.readNBytes(data, end, wantedEnd - end);
            boolean isEnd = end < wantedEnd;
            parsed = parser.parse(this, parsed, end, isEnd);
            if (isMisquoted || picked.size() > MAX_BYTES || (isEnd ? parsed < end : end == BLOCK && settled == 0)) {
                return Optional.empty();
            }
            Optional<Picked> rest = offset + end == half.start() ? half.take(parsed == end) : Optional.empty();
            if (rest.isPresent()) {
                return finish(end, rest.get());
            }
            if (isEnd) {
                return finish(end);
            }
            int dropped = settled;
            System.arraycopy(data, dropped, data, 0, end - dropped);
            Arrays.setAll(ends, record -> ends[record] - dropped);
            offset += dropped;
            parsed -= dropped;
            end -= dropped;
            settled = 0;
        }
    }

    private Optional<Picked> finish(int end, Picked rest) {
        for (long record = Math.max(0, records - LAST_RECORDS); record < records; record++) {
            settle((int) record & (LAST_RECORDS - 1));
        }
        picked.write(data, settled, end - settled);
        picked.writeBytes(rest.bytes());
        omitted += rest.omitted();
        return picked.size() > MAX_BYTES ? Optional.empty() : result();
    }

    private Optional<Picked> finish(int end) {
        if (omitted == 0 || offset + end <= size.wholeBytes()) {
            return Optional.empty();
        }
        picked.write(data, settled, end - settled);
        return result();
    }

    private Optional<Picked> result() {
        BitSet repeated = new BitSet();
        for (int field = 0; field < fields.length; field++) {
            repeated.set(field, fields[field] != null && fields[field].isRepeated());
        }
        return Optional.of(new Picked(picked.toByteArray(), headLines, omitted, repeated));
    }

    @Override
    public byte[] data() {
        return data;
    }

    @Override
    public boolean isFull() {
        return isMisquoted;
    }

    @Override
    public void field(int column, int start, int bytes, boolean escaped) {
        SeenCells field = fields[column];
        if (field == null) {
            field = new SeenCells();
            fields[column] = field;
        }
        isUnusual |= field.isUnusual(data, start, bytes);
        // A record at the end of a block is parsed twice.
        if (cells < size.cells() && offset + start > compared) {
            compared = offset + start;
            field.compare(data, start, bytes);
        }
    }

    @Override
    public void endRow(int recordStart, int recordLength, int count, long line) {
        int slot = (int) records & (LAST_RECORDS - 1);
        if (records >= LAST_RECORDS) {
            settle(slot);
        }
        ends[slot] = recordStart + recordLength;
        long position = offset + ends[slot];
        isUnusual |= outlines.add(count + (Math.min(line - lastLine, 3) << Integer.SIZE)) == 1;
        isBehindHead |= (records >= HEAD_RECORDS && cells >= size.firstCells()) || position >= MAX_HEAD_BYTES;
        if (!isBehindHead) {
            headLines = line;
            headBytes = position;
            isUnusual = true;
        } else if (position >= nextPlace) {
            nextPlace = position + (long) recordLength * HEAD_PER_PLACE * Math.max(length, position) / headBytes;
            isUnusual = true;
        }
        wanted[slot] = isUnusual;
        isUnusual = false;
        lastLine = line;
        cells += count;
        records++;
    }

    private void settle(int slot) {
        if (wanted[slot]) {
            picked.write(data, settled, ends[slot] - settled);
        } else {
            omitted++;
        }
        settled = ends[slot];
    }

    @Override
    public void endMisquoted(int recordStart, int recordLength, int count, long line) {
        isMisquoted = true;
    }
}
