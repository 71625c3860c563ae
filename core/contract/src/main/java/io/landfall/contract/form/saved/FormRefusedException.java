package io.landfall.contract.form.saved;

import io.landfall.contract.message.Message;

/** A form, plan or schedule that can't be saved, with the reason for people. */
public final class FormRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final transient Message coded;

    public FormRefusedException(Message coded) {
        super(coded.english());
        this.coded = coded;
    }

    public FormRefusedException(Message coded, Throwable cause) {
        super(coded.english(), cause);
        this.coded = coded;
    }

    public Message coded() {
        return coded;
    }
}
