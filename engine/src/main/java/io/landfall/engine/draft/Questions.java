package io.landfall.engine.draft;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;

/** Answers what a file alone can't answer. */
@FunctionalInterface
public interface Questions {
    /**
     * Chooses one of the answers.
     *
     * @param preselected index of the most likely answer
     * @return index of the chosen answer
     */
    int choose(Message question, List<Message> answers, int preselected);

    /** The same for a question that can't stay open in a contract, so that no file asks it again. */
    default int chooseForAll(Message question, List<Message> answers, int preselected) {
        return choose(question, answers, preselected);
    }

    /** Whether a person gave the last answer. If not, the question stays open in the contract. */
    default boolean isAnswered() {
        return true;
    }

    /** The name that somebody wants for a column, in the place of the one that its header gives. */
    default String name(String column) {
        return column;
    }

    /** What a person decided about normalised headers: those with equal values are one column, and those with different values are not. */
    default Map<String, String> matches() {
        return Map.of();
    }
}
