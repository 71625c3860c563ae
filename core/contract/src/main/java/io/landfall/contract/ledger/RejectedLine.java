package io.landfall.contract.ledger;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;

/**
 * A rejected row, for people.
 *
 * @param line where it begins in the file, from 1
 * @param reason everything that is wrong with it, in English
 * @param coded the same for any language, with a message for each fault
 */
public record RejectedLine(long line, String reason, Message coded) {

    /** Shortens the text. */
    public RejectedLine {
        reason = UntrustedText.message(reason);
        coded = coded.isEmpty() ? Message.uncodedFaults(reason) : coded.beside(reason);
    }

    /** Takes the English text from the message. */
    public RejectedLine(long line, Message reason) {
        this(line, reason.english(), reason);
    }

    /** For programs that write text without codes. */
    public RejectedLine(long line, String reason) {
        this(line, reason, Message.NONE);
    }

    /** Whether the reason begins with sheet and row, so that no line belongs in front of it. */
    public boolean namesItsPlace() {
        return coded.code().equals("sheet.row");
    }

    /** The reason behind its line, or behind its sheet and row. */
    public Message withPlace() {
        return namesItsPlace()
                ? coded
                : Message.of("row.in-line").with("line", line).with("reason", coded);
    }
}
