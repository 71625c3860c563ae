package io.landfall.job.control;

import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.job.config.JobContracts;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/**
 * A command and its id. Its arguments hold the schema of the verb: {@link io.landfall.contract.event.CommandReader} has
 * refused all others.
 *
 * @param id names the command
 * @param verb what to do
 * @param arguments the verb's arguments
 * @param requestedBy who asked
 */
record Order(String id, String verb, Map<String, String> arguments, String requestedBy) {
    private static final int LONGEST_SHOWN = 500;

    /** Copies the map. */
    Order {
        arguments = Map.copyOf(arguments);
    }

    static Order of(String id, Command command) {
        return new Order(id, command.verb(), command.arguments(), command.requestedBy());
    }

    /** An argument. */
    Optional<String> text(String name) {
        return Optional.ofNullable(arguments.get(name));
    }

    /** An argument that the verb requires. */
    String required(String name) {
        return text(name).orElseThrow();
    }

    /** The declared dataset that the argument names. */
    String dataset(JobContracts contracts) throws IOException, RefusedException {
        String dataset = required("dataset");
        if (contracts.of(dataset).isEmpty()) {
            throw new RefusedException(Message.of("command.unknown-dataset")
                    .with("dataset", shortened(dataset))
                    .with(
                            "hint",
                            Phrases.didYouMean(
                                    dataset, contracts.now().byDataset().keySet())));
        }
        return dataset;
    }

    /** SHA-256 of the dataset's contract, with what this command has just changed in it. */
    String latestContract(JobContracts contracts) throws IOException, RefusedException {
        contracts.latest();
        return contracts.of(dataset(contracts)).orElseThrow().sha256();
    }

    /** A day. */
    Optional<LocalDate> day(String name) {
        return text(name).map(LocalDate::parse);
    }

    /** Whether a switch is on. */
    boolean isOn(String name) {
        return text(name).filter("true"::equals).isPresent();
    }

    /** A span of time. */
    Optional<Duration> duration(String name) {
        return text(name).map(text -> {
            long amount = Long.parseLong(text.substring(0, text.length() - 1));
            return switch (text.charAt(text.length() - 1)) {
                case 's' -> Duration.ofSeconds(amount);
                case 'm' -> Duration.ofMinutes(amount);
                case 'h' -> Duration.ofHours(amount);
                default -> Duration.ofDays(amount);
            };
        });
    }

    /** External text on one line, not longer than a message may be. */
    static String shortened(String text) {
        return UntrustedText.line(text, LONGEST_SHOWN);
    }
}
