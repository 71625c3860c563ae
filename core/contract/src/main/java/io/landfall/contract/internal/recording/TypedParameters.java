package io.landfall.contract.internal.recording;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.Parameters;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parameters that a person gave a run. They are among the answers of its file, which each later generation takes over, and have
 * the same keys there as among its parameters.
 */
public final class TypedParameters {

    /** The choice of an answer that brings values. */
    public static final String TYPED = "typed";

    /** The answer that the run is stored without them. */
    public static final String WITHOUT = "without";

    public static final int MAX_LENGTH = 2_000;

    /** No companion can have this name. */
    private static final String PREFIX = "_typed.";

    private TypedParameters() {}

    /** The question of a run that lacks required parameters. No answer is safe to take without a person. */
    public static Question question(String fileId, List<String> missing) {
        return new Question(
                        Question.Kind.HEADER,
                        Question.PARAMETERS,
                        fileId,
                        Message.of("parameter.question")
                                .with("problem", Message.of("parameter.missing").with("names", missing)),
                        List.of(
                                new Question.Choice(WITHOUT, Message.of("parameter.without")),
                                new Question.Choice(Question.REFUSE, Message.of("question.refuse"))))
                .withoutRecommendation();
    }

    public static String questionId(String fileId) {
        return question(fileId, List.of()).id();
    }

    /** Whether this is the id of its question, for any file. */
    public static boolean hasId(String id) {
        return id.startsWith(questionId(""));
    }

    /** Adds a value to the answers of a file, in the place of an earlier one with any spelling of its name. */
    public static void put(Map<String, String> answers, String name, String value) {
        answers.keySet().removeIf(key -> FormulaNames.loose(key).equals(FormulaNames.loose(PREFIX + name)));
        answers.put(PREFIX + name, value);
    }

    /** The command that gives a run values by their names. */
    public static Request request(String dataset, String fileId, Map<String, String> values) {
        return Verb.ANSWER
                .with(Argument.DATASET, dataset)
                .with(Argument.FILE_ID, fileId)
                .with(Argument.QUESTION, questionId(fileId))
                .with(Argument.CHOICE, TYPED)
                .with(Argument.PARAMETERS, Json.text(values));
    }

    /** Whether a run came with a value of this name, which no typed one replaces. */
    public static boolean isGiven(String name, Map<String, String> parameters, DatasetContract contract) {
        Map<String, String> given = new TreeMap<>(parameters);
        given.keySet().removeIf(key -> key.startsWith(PREFIX));
        return new Parameters(given).hasValue(name, contract.formulaNames());
    }

    /** The typed values among the answers of a run, but for those that it came with. */
    public static Map<String, String> among(
            Map<String, String> answers, Map<String, String> parameters, DatasetContract contract) {
        Map<String, String> typed = new TreeMap<>(answers);
        typed.keySet()
                .removeIf(key ->
                        !key.startsWith(PREFIX) || isGiven(key.substring(PREFIX.length()), parameters, contract));
        return typed;
    }

    /** Names the parameters of a run that were typed; empty if none were. */
    static Optional<Message> note(Map<String, String> parameters) {
        List<String> names = parameters.keySet().stream()
                .filter(key -> key.startsWith(PREFIX))
                .map(key -> key.substring(PREFIX.length()))
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("parameter.typed").with("names", names));
    }
}
