package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.message.Message;
import java.util.Map;

/**
 * A row with the sums of the rows above it.
 *
 * @param label its text, such as "Total"; external text
 * @param values its numbers as written, by the numbers of their fields from 0; kept until the stored rows are checked
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Total(
        long line,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String label,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> values,
        Verdict verdict) {
    public Total {
        values = Map.copyOf(values);
    }

    /** How a total compares with the rows. */
    public enum Verdict {
        AGREES,
        DISAGREES,
        UNCHECKED
    }

    public Total withValues(Map<String, String> others) {
        return new Total(line, label, others, verdict);
    }

    /** Programs compare these codes. People learn from the checks whether the stored rows agree. */
    Message inWords() {
        return switch (verdict) {
            case AGREES -> Message.of("layout.total-agrees").with("line", line);
            case DISAGREES -> Message.of("layout.total-disagrees").with("line", line);
            case UNCHECKED -> Message.of("layout.total").with("line", line);
        };
    }
}
