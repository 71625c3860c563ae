package io.landfall.report.form;

import io.landfall.contract.message.Message;

/** A report request can't be fulfilled. The message says why, and what to do. */
public final class ReportRefusedException extends RuntimeException {

    private final Message coded;

    public ReportRefusedException(Message message) {
        super(message.english());
        this.coded = message;
    }

    public ReportRefusedException(Message message, Throwable cause) {
        super(message.english(), cause);
        this.coded = message;
    }

    /** The message for any language. */
    public Message coded() {
        return coded;
    }
}
