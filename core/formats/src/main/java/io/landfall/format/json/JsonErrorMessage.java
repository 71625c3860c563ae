package io.landfall.format.json;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;

/** Describes errors of the JSON parser for people. */
final class JsonErrorMessage {
    private static final int LONGEST = 300;

    private JsonErrorMessage() {}

    /** The column, from 1. */
    static int column(JacksonException problem) {
        return problem.getLocation() == null
                ? 1
                : Math.max(1, problem.getLocation().getColumnNr());
    }

    /** The line, from 1. */
    static int line(JacksonException problem) {
        return problem.getLocation() == null
                ? 1
                : Math.max(1, problem.getLocation().getLineNr());
    }

    /** What is wrong, on one line. */
    static String text(JacksonException problem) {
        String message = String.valueOf(problem.getOriginalMessage());
        return UntrustedText.line(message.replaceAll("(?s)\\s*\\(start marker at .*", ""), LONGEST);
    }

    /** Which limit is exceeded. */
    static Message tooLong(StreamConstraintsException problem) {
        return Message.of("json.too-long").with("column", column(problem)).with("error", text(problem));
    }

    static Message place(JacksonException problem) {
        return Message.of("common.place").with("line", line(problem)).with("column", column(problem));
    }
}
