package io.landfall.chat.botapi;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The simulated errors that are still to come, in order. */
final class SimulatedErrors {
    private final List<SimulatedError> coming = new ArrayList<>();

    synchronized void add(SimulatedError simulatedError) {
        for (int i = 0; i < simulatedError.times(); i++) {
            coming.add(simulatedError.once());
        }
    }

    synchronized Optional<SimulatedError> next(String method) {
        Optional<SimulatedError> next = coming.stream()
                .filter(simulatedError -> simulatedError.hits(method))
                .findFirst();
        next.ifPresent(coming::remove);
        return next;
    }
}
