package io.landfall.collect.http;

import io.landfall.contract.message.Message;
import java.time.Duration;

/** What came of a request to an API. */
public sealed interface ApiAnswer {
    /** The API has answered. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte[] bytes) implements ApiAnswer {}

    /**
     * It may answer later.
     *
     * @param pause how long it wants to be left alone
     */
    record Later(Duration pause, Message why) implements ApiAnswer {}

    /**
     * It would refuse the same request again.
     *
     * @param status of HTTP; 0 if there was no answer
     */
    record Refused(int status, Message why) implements ApiAnswer {
        /** Refuses without an answer. */
        Refused(Message why) {
            this(0, why);
        }
    }
}
