package io.landfall.chat.botapi;

import java.util.Optional;

/**
 * A fault that is made on purpose, to see what the bot makes of it.
 *
 * @param method the method that it hits, in any case; absent for all but {@code getUpdates}
 * @param errorCode the status that is answered, such as 429 or 500; 0 to do the work and lose the answer
 * @param retryAfter seconds that a 429 asks to wait
 * @param times how many calls it hits
 */
public record SimulatedError(Optional<String> method, int errorCode, int retryAfter, int times) {
    /** Checks the numbers. */
    public SimulatedError {
        if (errorCode != 0 && (errorCode < 400 || errorCode > 599)) {
            throw new IllegalArgumentException("error_code " + errorCode + " must be 0 or from 400 to 599");
        }
        if (retryAfter < 0 || times < 1) {
            throw new IllegalArgumentException("times must be from 1, retry_after from 0");
        }
    }

    boolean hits(String called) {
        return method.map(called::equalsIgnoreCase).orElse(!called.equals("getupdates"));
    }

    SimulatedError once() {
        return new SimulatedError(method, errorCode, retryAfter, 1);
    }
}
