package io.landfall.chaos.load;

import io.landfall.chaos.files.Mess;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Question;
import io.landfall.deployer.terminal.Refusal;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.KafkaException;

/** Answers the questions of a run's files in the background, so that kills also hit the answers. */
final class Answers {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ChaosSystem system;
    private final Set<String> underway = ConcurrentHashMap.newKeySet();
    private final ExecutorService senders = Executors.newFixedThreadPool(2, Daemons.named("answers"));

    Answers(ChaosSystem system) {
        this.system = system;
    }

    /** Answers so that the rows count. After a kill the next call sends the command again, under the same id. */
    void give(FileRef file, Question question) {
        if (!underway.add(file.key())) {
            return;
        }
        String choice = question.kind() == Question.Kind.COLUMN
                ? Question.HEADER_PREFIX + Mess.OTHER_HEADER
                : question.choices().stream()
                        .map(Question.Choice::value)
                        .filter(value -> !value.equals(Question.REFUSE))
                        .findFirst()
                        .orElseThrow();
        EventData.Command command = new EventData.Command(
                "answer",
                Map.of("dataset", file.dataset(), "fileId", file.fileId(), "question", question.id(), "choice", choice),
                "chaos");
        senders.execute(() -> {
            if (!send(file, command)) {
                underway.remove(file.key());
            }
        });
    }

    /** Whether the job replied. */
    private boolean send(FileRef file, EventData.Command command) {
        try {
            return system.ask("answer-" + file.key(), file.dataset(), command, TIMEOUT, () -> {})
                    .isPresent();
        } catch (Refusal | KafkaException e) {
            return false; // the broker was killed
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
