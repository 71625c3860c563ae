package io.landfall.reading.decision;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.policy.DoubtPolicy.Effect;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Table;
import io.landfall.contract.text.Sha256;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Decides what a file leaves open, by answers and the {@link DoubtPolicy}, and collects what people should know about the file. */
public final class Decisions {
    /** The answer that doubtful lines or sheets are read. */
    public static final String KEEP = "keep";

    /** The answer that they are not. */
    public static final String LEAVE_OUT = "leave-out";

    private static final int MAX_SHOWN = 60;
    private static final int MAX_LISTED = 20;

    private final Map<String, String> answers;
    private final Asker asker;
    private final Map<String, String> used = new TreeMap<>();

    /** With the sheets that each is about. */
    private final Map<Message, Set<String>> notes = new LinkedHashMap<>();

    private final List<Check> checks = new ArrayList<>();
    private final Set<Growth> growth = new LinkedHashSet<>();
    private final Surroundings surroundings;
    private final Map<List<Object>, LineDecisions> lines = new HashMap<>();
    private Watcher watcher = (header, rows, columnOfField) -> {};
    private final List<Predicate<Question>> kept = new ArrayList<>();
    private List<Mark> marks = List.of();
    private String sheet = "";
    private final List<Source> sources = new ArrayList<>();
    private Optional<DatasetContract> contract = Optional.empty();
    private boolean keepsDeclared;

    /** Where the outcome of a question comes from. The later ones say less about the lines at hand. */
    public enum Source {
        ANSWER,
        /** An answer that was given for another file. */
        LASTING_ANSWER,
        ASSUMPTION
    }

    /** Handles a question that has no answer yet. */
    public interface Asker {
        /** Lets the file wait. */
        Asker WAIT = question -> {
            throw new UnreadableFileException(question);
        };

        /** Takes the likeliest answer, also if it is not recommended. For previews and trials, never for rows that count. */
        Asker ASSUME = question -> question.likeliest().value();

        /** Returns the value of a choice. */
        String ask(Question question) throws UnreadableFileException;
    }

    /** Sees each header when its names are matched, before anything is asked about them. */
    public interface Watcher {
        /** Takes the names, the first rows, and for each field the index of its column or -1. */
        void see(List<String> header, List<Row> rows, int[] columnOfField) throws UnreadableFileException;
    }

    /** Starts with answers by the ids of their questions. */
    public Decisions(Map<String, String> answers, Asker asker) {
        this(answers, asker, Surroundings.NONE);
    }

    /** The same with evidence beside the file. */
    public Decisions(Map<String, String> answers, Asker asker, Surroundings surroundings) {
        this.surroundings = surroundings;
        this.answers = Map.copyOf(answers);
        this.asker = asker;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public List<Mark> marks() {
        return marks;
    }

    /** These decisions, with what people said about the layout. */
    public Decisions marked(List<Mark> given) {
        marks = List.copyOf(given);
        return this;
    }

    /** Answers some questions with {@link #KEEP}, since a mark says that what they are about is read. */
    public void keep(Predicate<Question> questions) {
        kept.add(questions);
    }

    public Watcher watcher() {
        return watcher;
    }

    public Decisions watchedBy(Watcher other) {
        watcher = other;
        return this;
    }

    /** Records a change that the contract needs for this file. */
    public void need(Growth change) {
        growth.add(change);
    }

    /** The changes that the contract needs, in their order. */
    public List<Growth> growth() {
        return List.copyOf(growth);
    }

    /** An answer that need not be among the choices of today, since these depend on the contract. It counts as used. */
    public Optional<String> take(String id) {
        Optional<String> answer = Optional.ofNullable(answers.get(id)).filter(value -> !value.equals(Question.REFUSE));
        answer.ifPresent(value -> used.put(id, value));
        return answer;
    }

    /** These decisions, with the policy and the marks of a contract. */
    public Decisions under(DatasetContract given) {
        contract = Optional.of(given);
        keepsDeclared &= !given.findsLayout();
        return marked(given.reading().marks());
    }

    /** Records that the declaration of the contract can read this file. */
    public void readAsDeclared() {
        keepsDeclared = contract.filter(its -> !its.findsLayout()).isPresent();
    }

    /** Whether the file is one that release 1.0 sealed: it keeps its declared reading, and each doubt is amber at most. */
    public boolean keepsDeclared() {
        return keepsDeclared;
    }

    /** {@link DatasetContract#readsStructure()}; true for a file without a contract. */
    public boolean readsStructure() {
        return contract.map(DatasetContract::readsStructure).orElse(true);
    }

    /** Like {@link #decide(Question, String)}, with the first choice for a file that keeps its declared reading. */
    public String decide(Question question) throws UnreadableFileException {
        return decide(question, question.likeliest().value());
    }

    /**
     * The value of one of the choices.
     *
     * @param unasked the value for a file that keeps its declared reading
     * @throws UnreadableFileException with the question, or if the answer refuses the file
     */
    public String decide(Question question, String unasked) throws UnreadableFileException {
        return decide(DoubtKind.READING, question, unasked);
    }

    /** The same for {@link DoubtKind#CONTENT}: unless it is asked, the file is amber with the assumed value. */
    public String decideContent(Question question, String assumed) throws UnreadableFileException {
        return decide(DoubtKind.CONTENT, question, assumed);
    }

    /** Whether a doubt about content has another answer than {@link #KEEP}, which is what older contracts assume. */
    public boolean confirms(Question question) throws UnreadableFileException {
        return !decideContent(question, KEEP).equals(KEEP);
    }

    /** The answer, if a doubt of this kind is a question. Otherwise nothing is noted, and the caller's own check reports the doubt. */
    public Optional<String> ask(DoubtKind kind, Question question) throws UnreadableFileException {
        return waitsFor(kind) ? Optional.of(decide(question)) : Optional.empty();
    }

    /** Whether a doubt of this kind has any effect. If not, the reading takes the usual meaning. */
    public boolean raises(DoubtKind kind) {
        return effect(kind) != Effect.NOTHING;
    }

    private boolean waitsFor(DoubtKind kind) {
        return effect(kind) == Effect.QUESTION && !keepsDeclared;
    }

    private Effect effect(DoubtKind kind) {
        return contract.map(its -> DoubtPolicy.effect(its, kind)).orElse(DoubtPolicy.withoutContract(kind));
    }

    private String decide(DoubtKind kind, Question question, String assumed) throws UnreadableFileException {
        Optional<String> given = given(question);
        if (given.isPresent()) {
            return given.get();
        }
        sources.add(Source.ASSUMPTION);
        if (waitsFor(kind)) {
            return asker.ask(question);
        }
        note(Message.of("reading.assumed")
                .with("question", question.text())
                .with(
                        "answer",
                        Choices.withValue(question, assumed).orElseThrow().label()));
        return assumed;
    }

    /**
     * The value that a person or a mark has chosen, without asking. An answer is noted and counts as used.
     *
     * @throws UnreadableFileException if the answer refuses the file
     */
    public Optional<String> given(Question question) throws UnreadableFileException {
        if (kept.stream().anyMatch(questions -> questions.test(question))) {
            return Optional.of(KEEP);
        }
        Optional<Choice> given = Choices.withValue(question, answers.getOrDefault(question.id(), ""));
        if (given.isEmpty()) {
            return Optional.empty();
        }
        Message answered = Message.of("reading.answered")
                .with("question", question.text())
                .with("answer", given.get().label());
        if (given.get().value().equals(Question.REFUSE)) {
            throw new UnreadableFileException("refused", answered);
        }
        used.put(question.id(), given.get().value());
        sources.add(surroundings.lasting().contains(question.id()) ? Source.LASTING_ANSWER : Source.ANSWER);
        note(answered);
        return Optional.of(given.get().value());
    }

    /** The source of each outcome so far, in order. */
    public List<Source> sources() {
        return List.copyOf(sources);
    }

    /** What is decided about the lines of a text or a sheet. */
    public LineDecisions lines(int entry, String sheetName) {
        return lines.computeIfAbsent(List.of(entry, sheetName), any -> new LineDecisions());
    }

    /** The decisions for another search of the same file, with nothing decided yet. */
    public Decisions again() {
        Decisions copy = new Decisions(answers, asker, surroundings);
        copy.contract = contract;
        copy.keepsDeclared = keepsDeclared;
        copy.watcher = watcher;
        return copy.marked(marks);
    }

    /** A copy for a search that may be repeated. It has the same answers, and assumes the others. */
    public Decisions provisional() {
        Decisions copy = new Decisions(answers, Asker.ASSUME, surroundings);
        copy.contract = contract;
        copy.keepsDeclared = keepsDeclared;
        copy.kept.addAll(kept);
        return copy.marked(marks);
    }

    public boolean isAnswered(String id) {
        return answers.containsKey(id);
    }

    /** Adds a note, unless it is there. */
    public void note(Message note) {
        Set<String> sheets = notes.computeIfAbsent(note, any -> new LinkedHashSet<>());
        if (!sheet.isEmpty()) {
            sheets.add(sheet);
        }
    }

    public List<Message> notes() {
        List<Message> all = new ArrayList<>();
        Map<String, Integer> perCode = new HashMap<>();
        notes.forEach((note, sheets) -> {
            if (sheets.isEmpty()) {
                all.add(note);
            } else if (perCode.merge(note.code(), 1, Integer::sum) <= MAX_LISTED) {
                all.add(about(List.copyOf(sheets), note));
            }
        });
        if (all.size() < notes.size()) {
            all.add(Message.of("sheet.more-notes").with("count", notes.size() - all.size()));
        }
        return all;
    }

    /** Reports the result of a check for the table that is being searched. */
    public void check(Check check) {
        checks.add(
                sheet.isEmpty() || check.detail().isEmpty()
                        ? check
                        : new Check(check.kind(), check.state(), about(List.of(sheet), check.detail())));
    }

    /** The reported checks, one of each kind. */
    public List<Check> checks() {
        return Check.combined(checks);
    }

    /** Runs a search, and names the sheet in its notes, its question and its refusal, unless the name is empty. */
    public List<Table> onSheet(String name, IoSupplier<List<Table>> search) throws IOException {
        sheet = name;
        try {
            return search.get();
        } catch (UnreadableFileException e) {
            Message text = about(List.of(name), e.coded());
            throw name.isEmpty()
                    ? e
                    : e.question()
                            .map(asked -> new UnreadableFileException(asked.withText(text)))
                            .orElseGet(() -> new UnreadableFileException(e.reason(), text));
        } finally {
            sheet = "";
        }
    }

    private static Message about(List<String> sheets, Message text) {
        return Message.of("sheet.on").with("sheets", listed(sheets)).with("text", text);
    }

    /** The answers that decided something. */
    public Map<String, String> used() {
        return Map.copyOf(used);
    }

    /** The choice that no row shall count. */
    public static Choice refusal() {
        return new Choice(Question.REFUSE, Message.of("question.refuse"));
    }

    /** A {@link Question#scope()}. */
    public static String scope(Collection<String> texts) {
        return Sha256.hex(String.join("\n", texts).getBytes(StandardCharsets.UTF_8))
                .substring(0, 12);
    }

    /** External text for a message. */
    public static String shown(String text) {
        return UntrustedText.line(text, MAX_SHOWN);
    }

    /** One of several external texts. A long one keeps the part in which it differs from the most similar. */
    public static String shownAmong(String text, List<String> all) {
        int common = all.stream()
                .mapToInt(other -> Arrays.mismatch(text.toCharArray(), other.toCharArray()))
                .max()
                .orElse(0);
        int head = text.lastIndexOf(' ', MAX_SHOWN / 4);
        int word = text.lastIndexOf(' ', common - 1);
        return text.length() <= MAX_SHOWN || word < MAX_SHOWN / 2
                ? shown(text)
                : shown(text.substring(0, head + 1) + "…" + text.substring(word));
    }

    /** External texts for a message. */
    public static Message listed(List<String> texts) {
        return listed(texts, MAX_LISTED);
    }

    /** The first of them, and how many others there are. */
    public static Message listed(List<String> texts, int most) {
        return Phrases.some(
                texts.stream()
                        .limit(most)
                        .map(text -> "'" + shownAmong(text, texts) + "'")
                        .toList(),
                texts.size());
    }
}
