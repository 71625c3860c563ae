package io.landfall.format.avro;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.RecordSink;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.ExpansionLimit;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;

/** Turns single messages in Avro's binary encoding into JSON, with all their fields. */
public final class AvroMessages {
    private static final int LONGEST_REASON = 200;

    private final RecordBuilder record;

    public AvroMessages(DatasetContract contract) {
        this.record = new RecordBuilder(contract, true);
    }

    /**
     * A schema as its text says.
     *
     * @param texts those of the schemas that it refers to, each behind those that it needs, and then its own
     * @throws UnreadableMessageException if it is none, or not that of records
     */
    public static Schema schema(List<String> texts) throws UnreadableMessageException {
        try {
            Schema.Parser parser = AvroReader.parser();
            for (String referred : texts.subList(0, texts.size() - 1)) {
                AvroReader.schema(referred, parser);
            }
            Schema schema = AvroReader.schema(texts.get(texts.size() - 1), parser);
            if (schema.getType() == Schema.Type.RECORD) {
                return schema;
            }
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new UnreadableMessageException("its schema is damaged: " + why(e));
        }
        throw new UnreadableMessageException("its schema is not that of a record");
    }

    private static String why(Throwable problem) {
        return UntrustedText.line(String.valueOf(problem.getMessage()), LONGEST_REASON);
    }

    /**
     * The JSON object of a message.
     *
     * @param start where the encoded record begins
     * @throws UnreadableMessageException if it does not fit the schema
     */
    public byte[] json(Schema schema, byte[] message, int start) throws UnreadableMessageException {
        int length = message.length - start;
        BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(message, start, length, null);
        record.begin();
        try {
            new AvroDecoder(decoder, record, new ExpansionLimit(ContentLimits.DEFAULT, length)).value(schema);
            if (!decoder.isEnd()) {
                throw new UnreadableMessageException("something follows its record");
            }
        } catch (IOException | RuntimeException | StackOverflowError e) {
            throw new UnreadableMessageException("it does not fit its schema: " + why(e));
        }
        Text text = new Text();
        record.finish(1, text);
        if (!text.problem.isEmpty()) {
            throw new UnreadableMessageException(text.problem);
        }
        return text.json;
    }

    /** Takes the whole record as JSON; what the contract wants of it is read later. */
    private static final class Text implements RecordSink {
        private byte[] json = new byte[0];
        private String problem = "";

        @Override
        public boolean isFull() {
            return false;
        }

        @Override
        public void begin(long line) {
            // Nothing is known yet.
        }

        @Override
        public void value(int field, byte[] utf8, int offset, int length) {
            // It is in the JSON, too.
        }

        @Override
        public void end(byte[] raw, int offset, int length) {
            json = Arrays.copyOfRange(raw, offset, offset + length);
        }

        @Override
        public void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length) {
            problem = reason.english();
        }
    }
}
