package io.landfall.drafting.sample;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.store.ProposedContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Answers questions by what somebody chose before, leaves the others open, and keeps them all. */
public final class ChosenAnswers implements Questions {
    private final List<Integer> chosen;
    private final Map<String, String> names;
    private final Map<String, String> matches;
    private final List<ProposedContract.Question> earlier;
    private final List<ProposedContract.Question> shown;
    private final List<ProposedContract.Question> asked = new ArrayList<>();

    /**
     * Takes earlier choices.
     *
     * @param chosen places of the answers, in the order of the questions; may be too few
     * @param names other names for columns
     */
    public ChosenAnswers(List<Integer> chosen, Map<String, String> names) {
        this(chosen, names, Map.of(), List.of());
    }

    /**
     * The same with {@link #matches}.
     *
     * @param earlier answered questions of another draft; their answers follow the chosen ones, up to the first new question
     */
    public ChosenAnswers(
            List<Integer> chosen,
            Map<String, String> names,
            Map<String, String> matches,
            List<ProposedContract.Question> earlier) {
        this.matches = Map.copyOf(matches);
        this.earlier = new ArrayList<>(earlier);
        this.shown = new ArrayList<>(earlier);
        this.chosen = new ArrayList<>(chosen);
        this.names = Map.copyOf(names);
    }

    @Override
    public Optional<Choice> choose(Question question) {
        List<Message> answers = question.choices().stream().map(Choice::label).toList();
        int preselected = question.choices().indexOf(question.likeliest());
        if (asked.size() == chosen.size()) {
            earlier.stream()
                    .filter(each -> each.text().equals(question.text().english()))
                    .findFirst()
                    .ifPresent(same -> {
                        chosen.add(same.chosen());
                        earlier.remove(same);
                    });
        }
        int wanted = asked.size() < chosen.size() ? placeToday(question, chosen.get(asked.size())) : preselected;
        int answer = wanted < answers.size() ? wanted : preselected;
        asked.add(new ProposedContract.Question(question.text(), answers, answer));
        return asked.size() <= chosen.size() ? Optional.of(question.choices().get(answer)) : Optional.empty();
    }

    /** Takes the questions as the person saw them who chose the places. An earlier release may have had another order of answers. */
    public ChosenAnswers shownAs(List<ProposedContract.Question> questions) {
        shown.addAll(questions);
        return this;
    }

    private int placeToday(Question question, int place) {
        List<String> labels = question.choices().stream()
                .map(choice -> choice.label().english())
                .toList();
        return shown.stream()
                .filter(each -> each.text().equals(question.text().english())
                        && place >= 0
                        && place < each.answers().size())
                .map(each -> labels.indexOf(each.answers().get(place)))
                .filter(today -> today >= 0)
                .findFirst()
                .orElse(place);
    }

    @Override
    public String name(String column) {
        return names.getOrDefault(column, column);
    }

    @Override
    public Map<String, String> matches() {
        return matches;
    }

    /** How many of the first questions a person has answered. */
    public int answered() {
        return Math.min(chosen.size(), asked.size());
    }

    /** What was asked so far. */
    public List<ProposedContract.Question> asked() {
        return List.copyOf(asked);
    }
}
