package io.landfall.format.avro;

import io.landfall.contract.message.Message;
import io.landfall.format.record.EpochTimes;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordLimits;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.format.source.ExpansionLimit;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;

/** Decodes Avro's binary encoding into a {@link RecordBuilder}. Lengths are checked before memory is allocated. */
final class AvroDecoder {
    private static final int MAX_DEPTH = 100;
    private static final int MAX_DECIMAL_BYTES = 256;
    private static final int MAX_SCALE = 400;

    private final BinaryDecoder in;
    private final RecordBuilder record;
    private final ExpansionLimit expansion;
    private int depth;

    AvroDecoder(BinaryDecoder in, RecordBuilder record, ExpansionLimit expansion) {
        this.in = in;
        this.record = record;
        this.expansion = expansion;
    }

    void value(Schema type) throws IOException {
        expansion.value(0);
        switch (type.getType()) {
            case NULL -> record.missing();
            case BOOLEAN -> record.bool(in.readBoolean());
            case INT -> integer(type, in.readInt());
            case LONG -> integer(type, in.readLong());
            case FLOAT -> record.number(ShortestDecimal.of(in.readFloat()));
            case DOUBLE -> record.number(ShortestDecimal.of(in.readDouble()));
            case STRING -> text();
            case BYTES -> bytes(type, length());
            case FIXED -> bytes(type, type.getFixedSize());
            case ENUM -> record.text(choose(type.getEnumSymbols(), in.readEnum()));
            case UNION -> nested(choose(type.getTypes(), in.readIndex()));
            case RECORD, ARRAY, MAP -> nested(type);
        }
    }

    private long length() throws IOException {
        long length = in.readLong();
        if (length < 0) {
            throw new IOException("a value has a negative length");
        }
        return length;
    }

    private void nested(Schema type) throws IOException {
        if (++depth > MAX_DEPTH) {
            throw new IOException("its records are nested deeper than " + MAX_DEPTH + " levels");
        }
        switch (type.getType()) {
            case RECORD -> {
                record.startObject();
                for (Schema.Field field : type.getFields()) {
                    record.name(field.name());
                    value(field.schema());
                }
                record.endObject();
            }
            case ARRAY -> {
                record.startArray();
                items(type.getElementType(), false);
                record.endArray();
            }
            case MAP -> {
                record.startObject();
                items(type.getValueType(), true);
                record.endObject();
            }
            default -> value(type);
        }
        depth--;
    }

    private void items(Schema type, boolean named) throws IOException {
        for (long count = in.readLong(); count != 0; count = in.readLong()) {
            if (count < 0) {
                in.readLong(); // length of the block, for readers that skip it
            }
            for (long left = Math.abs(count); left != 0; left--) {
                if (named) {
                    record.name(string(length()));
                }
                value(type);
            }
        }
    }

    private static <T> T choose(List<T> list, int index) throws IOException {
        if (index < 0 || index >= list.size()) {
            throw new IOException("index " + index + " is out of range for " + list.size() + " choices");
        }
        return list.get(index);
    }

    private void text() throws IOException {
        long length = length();
        if (length > RecordLimits.VALUE) {
            tooLong(length);
        } else {
            record.text(string(length));
        }
    }

    private String string(long length) throws IOException {
        if (length > RecordLimits.VALUE) {
            throw new UnreadableFileException(
                    RecordLimits.TOO_LONG, Message.of("avro.long-name").with("megabytes", RecordLimits.VALUE >> 20));
        }
        return new String(read(length), StandardCharsets.UTF_8);
    }

    private byte[] read(long length) throws IOException {
        expansion.value(length);
        byte[] bytes = new byte[(int) length];
        in.readFixed(bytes);
        return bytes;
    }

    private void tooLong(long length) throws IOException {
        for (long left = length; left > 0; left -= Integer.MAX_VALUE) {
            in.skipFixed((int) Math.min(Integer.MAX_VALUE, left));
        }
        record.tooLong();
    }

    private static String logical(Schema type) {
        return String.valueOf(type.getProp("logicalType"));
    }

    private void integer(Schema type, long value) {
        switch (logical(type)) {
            case "date" -> EpochTimes.date(record, value);
            case "time-millis" -> EpochTimes.time(record, value, 1_000_000);
            case "time-micros" -> EpochTimes.time(record, value, 1_000);
            case "timestamp-millis" -> EpochTimes.timestamp(record, value, 1_000, true);
            case "timestamp-micros" -> EpochTimes.timestamp(record, value, 1_000_000, true);
            case "timestamp-nanos" -> EpochTimes.timestamp(record, value, 1_000_000_000, true);
            case "local-timestamp-millis" -> EpochTimes.timestamp(record, value, 1_000, false);
            case "local-timestamp-micros" -> EpochTimes.timestamp(record, value, 1_000_000, false);
            case "local-timestamp-nanos" -> EpochTimes.timestamp(record, value, 1_000_000_000, false);
            default -> record.number(Long.toString(value));
        }
    }

    private void bytes(Schema type, long length) throws IOException {
        if (length > RecordLimits.VALUE / 2) {
            tooLong(length);
            return;
        }
        byte[] bytes = read(length);
        String logical = logical(type);
        if (logical.equals("decimal") && length > 0 && length <= MAX_DECIMAL_BYTES) {
            record.number(new BigDecimal(new BigInteger(bytes), scale(type)).toPlainString());
        } else if (logical.equals("uuid") && length == 16) {
            ByteBuffer both = ByteBuffer.wrap(bytes);
            record.text(new UUID(both.getLong(), both.getLong()).toString());
        } else if (logical.equals("duration") && length == 12) {
            record.text(EpochTimes.duration(ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN)));
        } else {
            record.text(HexFormat.of().formatHex(bytes));
        }
    }

    private static int scale(Schema type) throws IOException {
        int scale = type.getObjectProp("scale") instanceof Number number ? number.intValue() : 0;
        if (scale < 0 || scale > MAX_SCALE) {
            throw new IOException("its schema has a decimal of scale " + scale);
        }
        return scale;
    }
}
