package io.landfall.rows.storage.encoding;

import io.landfall.rows.batch.ColumnVector;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.statistics.Statistics;

/** Encodes a BINARY column with UTF-8 text. */
public final class TextColumnEncoder extends ColumnEncoder {
    private final TextDictionary dictionary;
    private final int[] ids;
    private final LittleEndianBuffer plain = new LittleEndianBuffer();

    /** For each id the number of the page that last used it. */
    private int[] seenIn = new int[64];

    private int page = 1;
    private boolean useDictionary = true;
    private boolean pays;
    private int count;

    /**
     * Creates an empty column.
     *
     * @param dictionaryBytes maximum size of the dictionary page
     */
    public TextColumnEncoder(ColumnDescriptor column, EncoderBuffers scratch, int dictionaryBytes) {
        super(column, scratch);
        this.dictionary = new TextDictionary(dictionaryBytes);
        this.ids = new int[scratch.numbers().length];
    }

    @Override
    void forget() {
        useDictionary = true;
        pays = false;
        dictionary.clear();
        beginPage();
    }

    private void beginPage() {
        plain.clear();
        count = 0;
        page++;
    }

    @Override
    void take(ColumnVector vector, int[] selection, int from, int to) {
        ColumnVector.Texts texts = (ColumnVector.Texts) vector;
        int n = from;
        if (useDictionary) {
            int found = dictionary.ids(texts, selection, from, to, ids, count);
            count += found;
            n += found;
            if (n < to) {
                giveUpDictionary();
            }
        }
        byte[] bytes = texts.bytes();
        for (; n < to; n++) {
            int row = selection[n];
            putPlain(bytes, texts.start(row), texts.length(row));
            count++;
        }
    }

    /** Adds the same text several times. */
    public void appendConstant(byte[] text, int times) throws IOException {
        ColumnVector.Texts one = ColumnVector.Texts.of(text);
        int[] first = {0};
        for (int left = times; left > 0; ) {
            int now = begin(left);
            int before = count;
            take(one, first, 0, 1);
            if (useDictionary) {
                Arrays.fill(ids, count, before + now, ids[before]);
                count = before + now;
            } else {
                for (; count < before + now; count++) {
                    putPlain(text, 0, text.length);
                }
            }
            endFullPage();
            left -= now;
        }
    }

    private void putPlain(byte[] bytes, int start, int length) {
        plain.putInt(length);
        plain.put(bytes, start, length);
    }

    private void giveUpDictionary() {
        useDictionary = false;
        for (int n = 0; n < count; n++) {
            int id = ids[n];
            putPlain(dictionary.bytes(), dictionary.start(id), dictionary.length(id));
        }
    }

    /** The bounds of all dictionary entries that the page uses. */
    private TextBounds boundsOfIds() {
        TextBounds bounds = new TextBounds(dictionary.bytes());
        if (seenIn.length < dictionary.size()) {
            seenIn = Arrays.copyOf(seenIn, Math.max(dictionary.size(), seenIn.length * 2));
        }
        int unseen = dictionary.size();
        for (int n = 0; n < count && unseen > 0; n++) {
            int id = ids[n];
            if (seenIn[id] != page) {
                unseen--;
                seenIn[id] = page;
                bounds.add(dictionary.start(id), dictionary.length(id));
            }
        }
        return bounds;
    }

    /** Size of the page's values without the dictionary, in bytes. */
    private long plainBytes() {
        long bytes = 0;
        for (int n = 0; n < count; n++) {
            bytes += dictionary.length(ids[n]) + Integer.BYTES;
        }
        return bytes;
    }

    private TextBounds boundsOfPlain() {
        TextBounds bounds = new TextBounds(plain.array());
        int at = 0;
        while (at < plain.size()) {
            int length = plain.getInt(at);
            bounds.add(at + Integer.BYTES, length);
            at += Integer.BYTES + length;
        }
        return bounds;
    }

    @Override
    Encoding encode(LittleEndianBuffer out) {
        if (count == 0) {
            return Encoding.PLAIN;
        }
        if (useDictionary && !pays) {
            int idBits = idBits();
            pays = dictionary.pageBytes() + (long) count * idBits / Byte.SIZE < plainBytes();
            if (!pays) {
                giveUpDictionary();
            }
        }
        Encoding encoding;
        if (useDictionary) {
            int idBits = idBits();
            out.putByte(idBits);
            RunLengthEncoder.encode(ids, count, idBits, out);
            encoding = Encoding.RLE_DICTIONARY;
        } else {
            out.put(plain);
            encoding = Encoding.PLAIN;
        }
        beginPage();
        return encoding;
    }

    private int idBits() {
        return Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(0, dictionary.size() - 1));
    }

    @Override
    Statistics<?> statistics() {
        Statistics<?> statistics = Statistics.createStats(type());
        TextBounds bounds = useDictionary ? boundsOfIds() : boundsOfPlain();
        bounds.addTo(statistics);
        return statistics;
    }

    @Override
    Optional<DictionaryPage> dictionary() {
        if (!pays) {
            return Optional.empty();
        }
        LittleEndianBuffer content = new LittleEndianBuffer();
        content.reserve(dictionary.pageBytes());
        for (int id = 0; id < dictionary.size(); id++) {
            content.putInt(dictionary.length(id));
            content.put(dictionary.bytes(), dictionary.start(id), dictionary.length(id));
        }
        return Optional.of(new DictionaryPage(content.content(), dictionary.size(), Encoding.PLAIN));
    }
}
