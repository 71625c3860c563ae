package io.landfall.job.control.order;

import io.landfall.contract.command.Argument;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.job.config.JobContracts;
import java.io.IOException;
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
public record Order(String id, String verb, Map<String, String> arguments, String requestedBy) {
    private static final int LONGEST_SHOWN = 500;

    public Order {
        arguments = Map.copyOf(arguments);
    }

    public static Order of(String id, Command command) {
        return new Order(id, command.verb(), command.arguments(), command.requestedBy());
    }

    public <T> Optional<T> find(Argument<T> argument) {
        return argument.in(arguments);
    }

    public <T> T required(Argument<T> argument) {
        return find(argument).orElseThrow();
    }

    /** The declared dataset that the argument names. */
    public String dataset(JobContracts contracts) throws IOException, RefusedException {
        String dataset = required(Argument.DATASET);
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
    public String latestContract(JobContracts contracts) throws IOException, RefusedException {
        contracts.latest();
        return contracts.of(dataset(contracts)).orElseThrow().sha256();
    }

    /** Who asked, for a change or a ledger entry. */
    public String person() {
        return shortened(requestedBy);
    }

    public boolean isOn(Argument<Boolean> argument) {
        return find(argument).orElse(false);
    }

    /** External text on one line, not longer than a message may be. */
    public static String shortened(String text) {
        return UntrustedText.line(text, LONGEST_SHOWN);
    }
}
