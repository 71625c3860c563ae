package io.landfall.history.decision;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;

/** A step can't be taken in this state. Nothing has changed. */
public final class ImpossibleStepException extends RefusedException {
    private static final long serialVersionUID = 1L;

    ImpossibleStepException(Message message) {
        super(message);
    }
}
