package io.landfall.collect.topic;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.text.Sha256;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Messages of a partition that are processed together, one per line. An offset without a message, or whose message is empty, has an
 * empty line, so that each message stands in the line of its offset.
 */
final class MessageRange {
    private static final Pattern NAME = Pattern.compile("\\Q" + FileRef.TOPIC + "\\E([^/]+/\\d+)/\\d+-(-?\\d+)");

    /** A longer gap, such as in a topic that keeps the newest message of each key, begins a new range. */
    private static final long LONGEST_GAP = 1_000;

    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final long first;
    private long next;

    /** Begins with the message at an offset. */
    MessageRange(long first) {
        this.first = first;
        this.next = first;
    }

    /**
     * What a name says.
     *
     * @param partition as {@code topic/partition}
     * @param last the last offset
     */
    record Read(String partition, long last) {
        /** Reads the name of an input; of one that is no range of messages the name itself counts. */
        static Read of(String name) {
            Matcher range = NAME.matcher(name);
            return range.matches() ? new Read(range.group(1), Long.parseLong(range.group(2))) : new Read(name, 0);
        }
    }

    /** Whether the message at an offset may follow. */
    boolean takes(long offset) {
        return offset >= next && offset - next <= LONGEST_GAP;
    }

    /**
     * Adds a message, and returns by how many bytes the range grew. JSON means the same with blanks in the place of line breaks,
     * which are only between its values.
     */
    int add(long offset, byte @Nullable [] message) {
        int before = lines.size();
        for (; next < offset; next++) {
            lines.write('\n');
        }
        byte[] text = message == null ? new byte[0] : message;
        int start = 0;
        for (int i = 0; i < text.length; i++) {
            if (text[i] == '\n' || text[i] == '\r') {
                lines.write(text, start, i - start);
                lines.write(' ');
                start = i + 1;
            }
        }
        lines.write(text, start, text.length - start);
        lines.write('\n');
        next++;
        return lines.size() - before;
    }

    byte[] content() {
        return lines.toByteArray();
    }

    String name(String topic, int partition) {
        return FileRef.TOPIC + topic + "/" + partition + "/" + first + "-" + (next - 1);
    }

    /** Describes the lines of a range for the job. */
    static CollectedInput input(String name, byte[] content, Instant time) {
        return new CollectedInput(
                name,
                content.length,
                time,
                Sha256.hex(content),
                "",
                LocalDate.ofInstant(time, ZoneOffset.UTC),
                true,
                true);
    }
}
