package io.landfall.contract.answer;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An open question of a proposed contract, as the result of {@code accept} carries it.
 *
 * @param given places of the answers to the questions before it, each followed by a comma
 */
public record ProposalQuestion(String dataset, String given, Message text, List<Message> choices) {

    public ProposalQuestion {
        choices = List.copyOf(choices);
    }

    public Message message() {
        return Message.of("answer.proposal")
                .with("dataset", dataset)
                .with("given", given)
                .with("question", text)
                .with("choices", choices);
    }

    /** The question in the message of a result, if it is one. */
    public static Optional<ProposalQuestion> in(Message message) {
        Map<String, Object> values = message.values();
        if (message.code().equals("answer.proposal")
                && values.get("dataset") instanceof String dataset
                && values.get("given") instanceof String given
                && values.get("question") instanceof Message text
                && values.get("choices") instanceof List<?> choices) {
            return Optional.of(new ProposalQuestion(
                    dataset,
                    given,
                    text,
                    choices.stream()
                            .filter(Message.class::isInstance)
                            .map(Message.class::cast)
                            .toList()));
        }
        return Optional.empty();
    }

    /** The arguments of the {@code accept} that answers it with the choice at a place, from 0. */
    public Map<String, String> answer(int place) {
        return Map.of("dataset", dataset, "answers", given + place, "ask", "true");
    }
}
