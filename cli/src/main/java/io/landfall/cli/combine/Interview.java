package io.landfall.cli.combine;

import io.landfall.contract.internal.disk.Windows;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.deployer.status.DatasetFiles;
import io.landfall.deployer.status.OpenQuestion;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.engine.draft.Questions;
import io.landfall.engine.draft.Stated;
import io.landfall.engine.question.DraftQuestions;
import io.landfall.job.control.DirectAnswers;
import io.landfall.job.direct.DirectJob;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts the questions of the draft and of the files to a person, or takes the recommended answers, or leaves them open. */
final class Interview implements Questions {

    private final Terminal terminal;
    private final BufferedReader keyboard;
    private final ProgressLine progress;
    private final List<Decision> decisions = new ArrayList<>();
    private final Map<String, String> unseen = new TreeMap<>();

    /** The questions whose recommendations were taken, by the names of their files. */
    private final Map<String, List<Question>> recommended = new HashMap<>();

    /** The answers to the questions of the draft, by their texts. A file may ask the same again. */
    private final Map<String, String> ofDraft = new HashMap<>();

    /** What a person has answered, by the lines that were shown. It is not asked again after a {@link #restart}. */
    private final Map<List<String>, Choice> answered = new HashMap<>();

    private Stated stated;
    private Optional<Stated> beforeRestart = Optional.empty();
    private boolean hasRestarted;
    private Mode mode;

    enum Mode {
        ASK,
        RECOMMENDED,
        LEAVE_OPEN
    }

    /** A question, with its answer unless it is open. */
    record Decision(String question, Optional<String> answer) {}

    Interview(Mode mode, Stated stated, Terminal terminal, BufferedReader keyboard, ProgressLine progress) {
        this.mode = mode;
        this.stated = stated;
        this.terminal = terminal;
        this.keyboard = keyboard;
        this.progress = progress;
    }

    @Override
    public Stated stated() {
        return stated;
    }

    boolean asks() {
        return mode == Mode.ASK;
    }

    /** Begins again with what a person has changed. */
    void restart(Stated changed) {
        beforeRestart = Optional.of(stated);
        hasRestarted = true;
        stated = changed;
        decisions.clear();
        unseen.clear();
        recommended.clear();
        ofDraft.clear();
    }

    /** Begins again without the last change, which gave no valid contract. False if there was none. */
    boolean takeBack(String problem) {
        if (beforeRestart.isEmpty()) {
            return false;
        }
        progress.clear();
        terminal.complain(terminal.bad("That change is not possible: " + Terminal.plain(problem)));
        restart(beforeRestart.get());
        beforeRestart = Optional.empty();
        return true;
    }

    List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    /** Why files look unusual that were taken although no person has looked at them, by their names. */
    Map<String, String> unseen() {
        return Collections.unmodifiableMap(unseen);
    }

    /** The questions of a file that no person has answered. */
    List<Question> recommended(String file) {
        return recommended.getOrDefault(file, List.of());
    }

    /** Whether all answers are only recommendations. */
    boolean recommends() {
        return mode == Mode.RECOMMENDED;
    }

    @Override
    public Optional<Choice> choose(Question question) {
        String text = question.text().english();
        List<String> lines = new ArrayList<>(List.of(terminal.busy(Terminal.plain(text))));
        for (Choice choice : question.choices()) {
            lines.add("  " + lines.size() + ") " + Terminal.plain(choice.label().english()));
        }
        Optional<Choice> chosen = decide(lines, question);
        chosen.ifPresent(choice -> ofDraft.put(text, choice.value()));
        // Any other that is left open stays in the contract, and the files that it matters for ask it again.
        if (chosen.isPresent() || DraftQuestions.isOnlyOfDrafts(question)) {
            decisions.add(new Decision(text, chosen.map(choice -> choice.label().english())));
        }
        return chosen;
    }

    /** Goes through the questions of a dataset's files, until none is left that has not been put. */
    void settle(DirectJob job, String dataset) throws IOException, InterruptedException {
        Set<List<Object>> put = new HashSet<>();
        while (true) {
            List<OpenQuestion> open = open(job, dataset);
            Optional<OpenQuestion> next =
                    open.stream().filter(each -> !put.contains(subject(each))).findFirst();
            if (next.isEmpty() || mode == Mode.LEAVE_OPEN) {
                open.forEach(each -> decisions.add(new Decision(each.text(), Optional.empty())));
                return;
            }
            put.add(subject(next.get()));
            put(job, next.get());
        }
    }

    /** The same question for the same files is put once, whatever came of it. */
    private static List<Object> subject(OpenQuestion question) {
        return List.of(
                question.id(), question.files().stream().map(FileRef::fileId).toList());
    }

    private static List<OpenQuestion> open(DirectJob job, String dataset) throws IOException {
        DatasetFiles files = DatasetFiles.of(job.store(), dataset, new Ledger(job.store()).waiting(dataset));
        return Stream.concat(files.questions(any -> true).stream(), files.doubts(any -> true).stream())
                .toList();
    }

    private void put(DirectJob job, OpenQuestion open) throws IOException, InterruptedException {
        Optional<Choice> known = open.question().choices().stream()
                .filter(choice ->
                        choice.value().equals(ofDraft.get(open.question().text().english())))
                .findFirst();
        Optional<Choice> chosen = known.or(() -> decide(open.withoutCommand(terminal, "files"), open.question()));
        if (chosen.isPresent()) {
            Choice choice = chosen.get();
            Optional<Message> refusal = DirectAnswers.answer(job, open.dataset(), open.question(), choice);
            if (refusal.isEmpty() && recommends()) {
                open.files()
                        .forEach(file -> recommended
                                .computeIfAbsent(file.name(), any -> new ArrayList<>())
                                .add(open.question()));
            }
            if (refusal.isPresent()) {
                progress.clear();
                terminal.complain(terminal.bad(Terminal.plain(refusal.get().english())));
            } else if (known.isEmpty()) {
                if (mode == Mode.RECOMMENDED && open.question().kind() == Question.Kind.UNUSUAL) {
                    open.files().forEach(file -> unseen.put(file.name(), open.text()));
                }
                decisions.add(
                        new Decision(open.text(), Optional.of(choice.label().english())));
            }
        }
    }

    private Optional<Choice> decide(List<String> lines, Question question) {
        if (hasRestarted && answered.containsKey(lines) && question.choices().contains(answered.get(lines))) {
            return Optional.ofNullable(answered.get(lines));
        }
        if (mode != Mode.ASK) {
            return question.recommended().filter(any -> mode == Mode.RECOMMENDED);
        }
        progress.clear();
        lines.forEach(terminal::complain);
        while (true) {
            String enter = question.recommendsNone() ? "" : " [Enter: " + (question.recommendation() + 1) + "]";
            Optional<String> typed =
                    prompt("Your answer, 1 to " + question.choices().size() + enter + ": ");
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            Optional<Choice> chosen =
                    typed.get().isEmpty() ? question.recommended() : meant(typed.get(), question.choices());
            if (chosen.isPresent()) {
                answered.put(lines, chosen.get());
                terminal.complain("");
                return chosen;
            }
            terminal.complain("Type the number of an answer. " + (Windows.IS_HOST ? "Ctrl-Z" : "Ctrl-D")
                    + " leaves the remaining questions open, and Ctrl-C stops.");
        }
    }

    /** The answer with this number, or the only one that begins with these letters. */
    private static Optional<Choice> meant(String typed, List<Choice> answers) {
        int[] fitting = IntStream.range(0, answers.size())
                .filter(i -> Character.isLetter(typed.charAt(0))
                        ? answers.get(i).label().english().regionMatches(true, 0, typed, 0, typed.length())
                        : typed.equals(String.valueOf(i + 1)))
                .toArray();
        return fitting.length == 1 ? Optional.of(answers.get(fitting[0])) : Optional.empty();
    }

    /** Reads a line. Empty after Ctrl-D, which ends all asking. */
    Optional<String> prompt(String text) {
        if (!asks()) {
            return Optional.empty();
        }
        terminal.err().print(text);
        terminal.err().flush();
        try {
            String line = keyboard.readLine();
            if (line == null) {
                mode = Mode.LEAVE_OPEN;
                terminal.complain("");
            }
            return Optional.ofNullable(line).map(String::strip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
