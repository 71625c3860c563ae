package io.landfall.drafting.sample;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers what a file alone can't answer. */
@FunctionalInterface
public interface Questions {
    /** The chosen answer; empty if the question stays open. */
    Optional<Choice> choose(Question question);

    /** The value of the chosen answer, or else of the likeliest one. */
    default String settle(Question question) {
        return choose(question).orElse(question.likeliest()).value();
    }

    /** Reports that the answer to a question lacks proof, which matters unless a person has given it. */
    default void unproven(Question question, String file, Message warning) {}

    /** The name that somebody wants for a column, in the place of the one that its header gives. */
    default String name(String column) {
        return column;
    }

    /** What a person decided about normalised headers: those with equal values are one column, and those with different values are not. */
    default Map<String, String> matches() {
        return Map.of();
    }

    /** What a person has marked for all files of a folder. */
    default List<Mark> marks() {
        return List.of();
    }

    default Stated stated() {
        return Stated.NOTHING;
    }
}
