package io.landfall.bot.upload;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Files that a person sent together, and that share one message. Those still on their way are {@link SentFile}s with its key.
 *
 * @param lastSentAt when the latest file arrived
 * @param answer where the person said that they go
 * @param ended the files that are in the inbox or were refused
 */
record Batch(
        String messageKey, long userId, long chatId, Instant lastSentAt, Optional<Answer> answer, List<Ended> ended) {
    Batch {
        ended = List.copyOf(ended);
    }

    /**
     * Where files go.
     *
     * @param folder their dataset; empty for a new one
     * @param prefix the folder that files of a new dataset share, with a slash; or empty
     */
    record Answer(String folder, String prefix) {}

    /**
     * A file that has left the queue.
     *
     * @param problem why it is not in the inbox
     * @param isOfSender whether its account stands for a sender
     */
    record Ended(String name, Optional<String> problem, boolean isOfSender) {}

    static Batch empty(String messageKey, long userId, long chatId) {
        return new Batch(messageKey, userId, chatId, Instant.EPOCH, Optional.empty(), List.of());
    }

    Batch sentAt(Instant time) {
        return new Batch(messageKey, userId, chatId, time, answer, ended);
    }

    Batch with(Answer given) {
        return new Batch(messageKey, userId, chatId, lastSentAt, Optional.of(given), ended);
    }

    Batch with(Ended file) {
        List<Ended> all = Stream.concat(ended.stream(), Stream.of(file)).toList();
        return new Batch(messageKey, userId, chatId, lastSentAt, answer, all);
    }

    List<Ended> taken() {
        return ended.stream().filter(file -> file.problem().isEmpty()).toList();
    }

    List<Ended> refused() {
        return ended.stream().filter(file -> file.problem().isPresent()).toList();
    }
}
