package io.landfall.cli.combine;

import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.answer.KeptAnswer;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.json.Json;
import io.landfall.contract.text.Sha256;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.sample.Stated.Relation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a person has decided about a folder, in this run and in earlier ones: answers, marks, and changes of the series, the key and the
 * sums. It is kept in a contract. A later run drafts anew and takes only the decisions, since more files are better evidence.
 */
final class Memory {
    private static final String SERIES = "series";
    private static final String KEY = "key";
    private static final String SUM = "sum";
    private static final String NONE = "-";
    private static final int PLACE_DIGITS = 6;

    private final List<KeptAnswer> answers = new ArrayList<>();
    private List<Mark> marks = List.of();
    private boolean hasChanged;

    /**
     * Where the decisions about a folder are kept beside a result, which may have another name each time. Folders of one name in other
     * places get files of their own.
     */
    static Path beside(Path result, Path folder) throws IOException {
        Path directory = Objects.requireNonNull(result.getParent()).toRealPath();
        boolean isNear = directory.equals(folder) || directory.equals(folder.getParent());
        String way = String.valueOf(
                Objects.equals(directory.getRoot(), folder.getRoot()) ? directory.relativize(folder) : folder);
        String place = isNear
                ? ""
                : "-" + Sha256.hex(way.getBytes(StandardCharsets.UTF_8)).substring(0, PLACE_DIGITS);
        return result.resolveSibling(folder.getFileName() + place + ".answers" + ContractReader.SUFFIX);
    }

    /** Adds the answers and the marks of a file that {@link #beside} names, if it exists. */
    void load(Path file) throws IOException, WrongInputException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try {
            ContractEditor document = new ContractEditor(Files.readAllBytes(file));
            marks = document.contract().reading().marks();
            addAnswersOf(document);
        } catch (InvalidContractException e) {
            throw new WrongInputException(
                    file
                            + " has your earlier answers, and is no valid contract. Correct it, or move it away to be asked again");
        }
    }

    /** The document must be valid. */
    void addAnswersOf(ContractEditor document) {
        document.property(document.root(), KeptAnswer.PROPERTY)
                .forEach(item -> answers.add(Json.read(Json.bytes(item), KeptAnswer.class)));
    }

    /** A contract with these answers. */
    byte[] keptIn(byte[] contract) {
        ContractEditor document = new ContractEditor(contract);
        if (answers.isEmpty()
                && document.property(document.root(), KeptAnswer.PROPERTY).isMissingNode()) {
            return contract;
        }
        document.setProperty(
                document.root(),
                KeptAnswer.PROPERTY,
                answers.stream().distinct().toList());
        return document.document();
    }

    /** A contract with these marks, in place of its own. */
    byte[] withMarks(byte[] contract) {
        ContractEditor document = new ContractEditor(contract);
        document.setProperty(document.root(), Mark.PROPERTY, marks);
        return document.document();
    }

    /** Whether a person has decided something since it was loaded. */
    boolean hasChanged() {
        return hasChanged;
    }

    boolean isEmpty() {
        return answers.isEmpty() && marks.isEmpty();
    }

    boolean has(KeptAnswer answer) {
        return answers.contains(answer);
    }

    /** The newest answer to a question that passes a test. */
    Optional<KeptAnswer> find(String question, Predicate<KeptAnswer> test) {
        return to(question).filter(test).reduce((earlier, later) -> later);
    }

    private Stream<KeptAnswer> to(String question) {
        return answers.stream().filter(each -> each.question().equals(question));
    }

    void add(KeptAnswer answer) {
        answers.removeIf(each ->
                each.question().equals(answer.question()) && answer.files().containsAll(each.files()));
        answers.add(answer);
        hasChanged = true;
    }

    List<Mark> marks() {
        return marks;
    }

    void mark(List<Mark> all) {
        marks = List.copyOf(all);
        hasChanged = true;
    }

    void forget() {
        answers.clear();
        mark(List.of());
    }

    /** What the options say, and otherwise what a person has said before. */
    Stated stated(Stated options) {
        Optional<Relation> series = to(SERIES)
                .flatMap(kept ->
                        Stream.of(Relation.values()).filter(each -> each.name().equalsIgnoreCase(kept.answer())))
                .findFirst();
        return new Stated(
                options.series().or(() -> series),
                options.key().or(() -> columns(KEY)),
                options.sums().or(() -> columns(SUM)));
    }

    private Optional<List<String>> columns(String question) {
        List<String> names = to(question).map(KeptAnswer::answer).toList();
        return Optional.of(names.equals(List.of(NONE)) ? List.<String>of() : names)
                .filter(any -> !names.isEmpty());
    }

    /** Keeps the parts that are present. */
    void state(Stated said) {
        said.series().ifPresent(series -> state(SERIES, List.of(series.name().toLowerCase(Locale.ROOT))));
        said.key().ifPresent(columns -> state(KEY, columns));
        said.sums().ifPresent(columns -> state(SUM, columns));
    }

    private void state(String question, List<String> values) {
        answers.removeIf(each -> each.question().equals(question));
        (values.isEmpty() ? List.of(NONE) : values)
                .forEach(value -> answers.add(new KeptAnswer(question, value, List.of(), "")));
        hasChanged = true;
    }

    Memory copy() {
        Memory copy = new Memory();
        copy.answers.addAll(answers);
        copy.marks = marks;
        copy.hasChanged = hasChanged;
        return copy;
    }
}
