package io.landfall.collect.http;

import io.landfall.contract.message.Message;
import java.time.Duration;
import java.util.Optional;

/** What came of a request to an API. */
public sealed interface ApiAnswer {
    /**
     * The API has answered.
     *
     * @param next the next page by its {@code Link} header
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Content(byte[] bytes, Optional<String> next) implements ApiAnswer {}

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
        public Refused(Message why) {
            this(0, why);
        }
    }
}
