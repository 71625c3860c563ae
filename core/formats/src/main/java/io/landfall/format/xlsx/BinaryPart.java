package io.landfall.format.xlsx;

import com.zaxxer.sparsebits.SparseBitSet;
import io.landfall.format.container.ZipParts;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.apache.poi.xssf.binary.XSSFBParser;

/** A part of a binary workbook ([MS-XLSB]), which POI splits into records. It refuses a wanted record of more than 1 MB. */
final class BinaryPart extends XSSFBParser {
    private final Handler handler;

    interface Handler {
        void take(int type, ByteBuffer record) throws IOException;
    }

    private BinaryPart(InputStream in, SparseBitSet types, Handler handler) {
        super(in, types);
        this.handler = handler;
    }

    /** Passes on the records of some types. */
    static void read(ZipParts parts, String name, IntStream types, Handler handler) throws IOException {
        SparseBitSet wanted = new SparseBitSet();
        types.forEach(wanted::set);
        try (InputStream in = new BufferedInputStream(parts.open(name))) {
            new BinaryPart(in, wanted, handler).parse();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (RuntimeException e) {
            throw new IOException("a record of " + name + " is cut off, wrong or too long", e);
        }
    }

    @Override
    public void handleRecord(int type, byte[] data) {
        try {
            handler.take(type, ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes the next text from a record. A length of -1 stands for none. */
    static String text(ByteBuffer record) {
        int length = record.getInt();
        int bytes = length == -1 ? 0 : Math.multiplyExact(length, Character.BYTES);
        String text =
                new String(record.array(), record.arrayOffset() + record.position(), bytes, StandardCharsets.UTF_16LE);
        record.position(record.position() + bytes);
        return text;
    }
}
