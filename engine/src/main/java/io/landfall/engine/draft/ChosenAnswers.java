package io.landfall.engine.draft;

import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers questions by what somebody chose before, or else with the most likely answer, and keeps them. */
public final class ChosenAnswers implements Questions {
    private final List<Integer> chosen;
    private final Map<String, String> names;
    private final List<Question> asked = new ArrayList<>();

    /**
     * Takes earlier choices.
     *
     * @param chosen places of the answers, in the order of the questions; may be too few
     * @param names other names for columns
     */
    public ChosenAnswers(List<Integer> chosen, Map<String, String> names) {
        this.chosen = List.copyOf(chosen);
        this.names = Map.copyOf(names);
    }

    @Override
    public int choose(Message question, List<Message> answers, int preselected) {
        int wanted = asked.size() < chosen.size() ? chosen.get(asked.size()) : preselected;
        int answer = wanted < answers.size() ? wanted : preselected;
        asked.add(new Question(question, answers, answer));
        return answer;
    }

    @Override
    public String name(String column) {
        return names.getOrDefault(column, column);
    }

    @Override
    public boolean isAnswered() {
        return asked.size() <= chosen.size();
    }

    /** What was asked so far. */
    public List<Question> asked() {
        return List.copyOf(asked);
    }
}
