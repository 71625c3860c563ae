package io.landfall.cli.combine;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.internal.answer.KeptAnswer;
import io.landfall.contract.internal.disk.Windows;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.deployer.status.DatasetFiles;
import io.landfall.deployer.status.OpenQuestion;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated;
import io.landfall.job.control.DirectAnswers;
import io.landfall.job.direct.DirectJob;
import io.landfall.reading.question.DraftQuestions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Puts the questions of the draft and of the files to a person, or takes the recommended answers, or leaves them open. What the
 * {@link Memory} has is not asked again.
 */
final class Interview implements Questions {

    private final Terminal terminal;
    private final BufferedReader keyboard;
    private final ProgressLine progress;
    private final List<Decision> decisions = new ArrayList<>();
    private final Map<String, String> unseen = new TreeMap<>();

    private final Map<String, String> unproven = new TreeMap<>();

    /** The questions whose recommendations were taken, by the names of their files. */
    private final Map<String, List<Question>> recommended = new HashMap<>();

    /** The answers to the questions of the draft, by their texts. A file may ask the same again. */
    private final Map<String, String> ofDraft = new HashMap<>();

    /** The answers of earlier runs, which no one has seen in this one. */
    private final Memory earlier;

    /** The names of the files that got such an answer, and that it was not given for. */
    private final Set<String> extended = new HashSet<>();

    private Memory memory;
    private Stated options;
    private Optional<Runnable> undo = Optional.empty();
    private Mode mode;

    enum Mode {
        ASK,
        RECOMMENDED,
        LEAVE_OPEN
    }

    /** A question, with its answer unless it is open. */
    record Decision(String question, Optional<String> answer) {}

    Interview(
            Mode mode,
            Stated options,
            Memory memory,
            Terminal terminal,
            BufferedReader keyboard,
            ProgressLine progress) {
        this.mode = mode;
        this.options = options;
        this.memory = memory;
        this.earlier = memory.copy();
        this.terminal = terminal;
        this.keyboard = keyboard;
        this.progress = progress;
    }

    @Override
    public Stated stated() {
        return memory.stated(options);
    }

    @Override
    public List<Mark> marks() {
        return memory.marks();
    }

    Memory memory() {
        return memory;
    }

    /** Whether a file got the answer of an earlier run that was given for other files. */
    boolean wasAnsweredForOthers(String file) {
        return extended.contains(file);
    }

    boolean asks() {
        return mode == Mode.ASK;
    }

    /** Begins again with what a person has said, in place of the same options. */
    void restart(Stated said) {
        Stated before = options;
        restart(any -> any.state(said));
        options = new Stated(
                before.series().filter(any -> said.series().isEmpty()),
                before.key().filter(any -> said.key().isEmpty()),
                before.sums().filter(any -> said.sums().isEmpty()));
    }

    /** Begins again after a change of what is remembered. */
    void restart(Consumer<Memory> change) {
        Memory before = memory.copy();
        Stated optionsBefore = options;
        undo = Optional.of(() -> {
            memory = before;
            options = optionsBefore;
        });
        change.accept(memory);
        clear();
    }

    private void clear() {
        decisions.clear();
        unseen.clear();
        unproven.clear();
        recommended.clear();
        ofDraft.clear();
        extended.clear();
    }

    /** Begins again without the last change, which gave no valid contract. False if there was none. */
    boolean takeBack(String problem) {
        if (undo.isEmpty()) {
            return false;
        }
        progress.clear();
        terminal.complain(terminal.bad("That change is not possible: " + Terminal.plain(problem)));
        undo.get().run();
        undo = Optional.empty();
        clear();
        return true;
    }

    List<Decision> decisions() {
        return List.copyOf(decisions);
    }

    /** Why files look unusual that were taken although no person has looked at them, by their names. */
    Map<String, String> unseen() {
        return Collections.unmodifiableMap(unseen);
    }

    @Override
    public void unproven(Question question, String file, Message warning) {
        if (recommends()
                && !question.recommendsNone()
                && new Subject(question, List.of()).answerIn(memory).isEmpty()) {
            unproven.merge(
                    file,
                    warning.english() + ". To decide yourself, run it without --yes",
                    (first, more) -> warning.english() + "; " + first);
        }
    }

    /** What recommended answers of the draft took without proof, by the names of files. */
    Map<String, String> unproven() {
        return Collections.unmodifiableMap(unproven);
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
        Subject subject = new Subject(question, List.of());
        // Each variant of a header raises the question about filling, which names only the columns to fill.
        Optional<Choice> known = answerOfDraft(question)
                .filter(any -> question.text().code().equals("printed.once")
                        && subject.answerIn(memory).isEmpty());
        if (known.isPresent()) {
            return known;
        }
        String text = question.text().english();
        List<String> lines = new ArrayList<>(List.of(terminal.busy(Terminal.plain(text))));
        for (Choice choice : question.choices()) {
            lines.add("  " + lines.size() + ") " + Terminal.plain(choice.label().english()));
        }
        Optional<Choice> chosen = decide(lines, subject);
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
            if (next.isEmpty() || (mode == Mode.LEAVE_OPEN && memory.isEmpty())) {
                open.forEach(each -> decisions.add(new Decision(each.text(), Optional.empty())));
                return;
            }
            put.add(subject(next.get()));
            List<OpenQuestion> alike = Repetitions.like(next.get(), open, job);
            if (put(job, next.get(), alike).equals(Optional.of(Question.REFUSE))) {
                for (OpenQuestion other : alike) {

                    Repetitions.leaveOut(other, job);
                }
            }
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

    /** Returns the value of the answer that was carried out. {@code alike} are left out if its files are. */
    private Optional<String> put(DirectJob job, OpenQuestion open, List<OpenQuestion> alike)
            throws IOException, InterruptedException {
        Optional<Choice> known = answerOfDraft(open.question());
        Map<String, String> hashes = hashes(job, open);
        Subject subject = new Subject(open.question(), List.copyOf(hashes.values()));
        Optional<KeptAnswer> kept = subject.answerIn(memory);
        List<String> lines = new ArrayList<>(open.withoutCommand(terminal, "files"));
        Repetitions.inWords(alike).ifPresent(others -> lines.add("  " + Terminal.plain(others)));
        Optional<Choice> chosen = known.or(() -> decide(lines, subject));
        hashes.forEach((name, hash) -> {
            if (kept.filter(earlier::has)
                    .filter(answer ->
                            !answer.files().isEmpty() && !answer.files().contains(Subject.shortened(hash)))
                    .isPresent()) {
                extended.add(name);
            }
        });
        if (chosen.isPresent()) {
            Choice choice = chosen.get();
            Optional<Message> refusal = DirectAnswers.answer(job, open.dataset(), open.question(), choice);
            if (refusal.isEmpty() && recommends() && kept.isEmpty()) {
                open.files()
                        .forEach(file -> recommended
                                .computeIfAbsent(file.name(), any -> new ArrayList<>())
                                .add(open.question()));
            }
            if (refusal.isPresent()) {
                progress.clear();
                terminal.complain(terminal.bad(Terminal.plain(refusal.get().english())));
            } else if (known.isEmpty()) {
                if (recommends() && kept.isEmpty() && open.question().kind() == Question.Kind.UNUSUAL) {
                    open.files().forEach(file -> unseen.put(file.name(), open.text()));
                }
                decisions.add(
                        new Decision(open.text(), Optional.of(choice.label().english())));
            }
            return refusal.isEmpty() ? Optional.of(choice.value()) : Optional.empty();
        }
        return Optional.empty();
    }

    /** A workbook with several tables names the sheet before its question, which the draft has asked for all sheets. */
    private Optional<Choice> answerOfDraft(Question question) {
        Message text = question.text();
        String answer = ofDraft.get(text.english());
        if (answer == null
                && question.canLast()
                && text.code().equals("sheet.on")
                && text.values().get("text") instanceof Message ofAnySheet) {
            answer = ofDraft.get(ofAnySheet.english());
        }
        return Optional.ofNullable(answer).flatMap(value -> Choices.withValue(question, value));
    }

    /** The hashes of the files that ask, by their names, and of the files that they are compared with. */
    private static Map<String, String> hashes(DirectJob job, OpenQuestion open) throws IOException {
        Map<String, String> hashes = new LinkedHashMap<>();
        Ledger ledger = new Ledger(job.store());
        for (FileRef file : open.files()) {
            ledger.newest(open.dataset(), file.fileId()).ifPresent(entry -> hashes.put(file.name(), entry.sha256()));
        }
        Optional<String> doubted = Doubt.versionOf(open.id());
        if (doubted.isPresent()) {
            DatasetState state = History.read(job.store(), open.dataset()).state();
            state.version(doubted.get()).flatMap(version -> version.decision().doubt()).stream()
                    .flatMap(doubt -> doubt.others().stream())
                    .flatMap(id -> state.version(id).stream())
                    .forEach(other -> hashes.put(other.name(), other.stored().sha256()));
        }
        return hashes;
    }

    private Optional<Choice> decide(List<String> lines, Subject subject) {
        Question question = subject.question();
        Optional<KeptAnswer> kept = subject.answerIn(memory);
        if (kept.isPresent()) {
            return subject.choice(kept.get());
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
            Optional<Choice> chosen = Choices.typed(question, typed.get());
            if (chosen.isPresent()) {
                memory.add(subject.answered(chosen.get()));
                terminal.complain("");
                return chosen;
            }
            terminal.complain("Type the number of an answer. " + (Windows.IS_HOST ? "Ctrl-Z" : "Ctrl-D")
                    + " leaves the remaining questions open, and Ctrl-C stops.");
        }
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
