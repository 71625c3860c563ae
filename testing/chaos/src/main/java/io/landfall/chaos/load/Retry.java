package io.landfall.chaos.load;

import io.landfall.deployer.terminal.Refusal;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Asks a process again and again, since it may just have been killed. */
record Retry(Duration timeout, Duration interval) {
    /** Empty if there is no answer yet. */
    interface Attempt<T> {
        Optional<T> make() throws IOException, InterruptedException, SQLException;
    }

    <T> T await(String what, Attempt<T> attempt) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        String failure = "";
        while (System.nanoTime() < deadline) {
            try {
                Optional<T> result = attempt.make();
                if (result.isPresent()) {
                    return result.get();
                }
                failure = "";
            } catch (IOException | SQLException | Refusal | KafkaException e) {
                failure = ": " + e; // its process was killed
            }
            Thread.sleep(interval.toMillis());
        }
        throw new IOException("waited " + timeout.toSeconds() + " s for " + what + failure);
    }
}
