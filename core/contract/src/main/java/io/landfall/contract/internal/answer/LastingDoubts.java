package io.landfall.contract.internal.answer;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.internal.history.Doubt;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Keeps answers to doubts among the {@link LastingAnswers}: one for each topic and sender, or folder if the sender is unknown. */
public final class LastingDoubts {

    private LastingDoubts() {}

    /** What stands for the id of a question in a lasting answer, such as {@code doubt:name-reused}. */
    public static String question(Doubt.Topic topic) {
        return Doubt.LASTING + topic.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static boolean isDoubt(String question) {
        return question.startsWith(Doubt.LASTING);
    }

    /**
     * The answers that hold for a file: those of its folder, overruled by those of its sender.
     *
     * @param sender the id, or empty
     */
    public static Map<Doubt.Topic, Doubt.Answer> of(LastingAnswers all, String name, String sender) {
        Map<Doubt.Topic, Doubt.Answer> holding = new EnumMap<>(Doubt.Topic.class);
        all.answers().stream()
                .filter(answer -> isDoubt(answer.question()))
                .filter(answer -> answer.sender()
                        .map(sender::equals)
                        .orElse(answer.folder().equals(LastingAnswers.folderOf(name))))
                .sorted(Comparator.comparing(answer -> answer.sender().isPresent()))
                .forEach(answer -> Stream.of(Doubt.Topic.values())
                        .filter(topic -> question(topic).equals(answer.question()))
                        .forEach(topic ->
                                Doubt.Answer.of(answer.choice()).ifPresent(choice -> holding.put(topic, choice))));
        return holding;
    }
}
