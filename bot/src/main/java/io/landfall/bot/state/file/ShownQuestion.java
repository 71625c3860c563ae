package io.landfall.bot.state.file;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A question with the files that an answer would be for.
 *
 * @param first the file whose rows are shown
 * @param files the first few
 * @param count how many there are
 * @param shared whether an answer is for all files that wait with the question, also those that come meanwhile
 */
public record ShownQuestion(FileState first, List<FileRef> files, long count, boolean shared) {
    private static final Pattern ACTION = Pattern.compile("([0-9]|[a-z]+\\.[0-9a-f]{1,16})(?:-(file|all))?(-lasting)?");

    public ShownQuestion {
        files = List.copyOf(files);
    }

    public static Optional<ShownQuestion> of(FileState state) {
        return state.openQuestion().map(question -> new ShownQuestion(state, List.of(state.file()), 1, false));
    }

    public Question question() {
        return first.question().orElseThrow();
    }

    public FileRef file() {
        return first.file();
    }

    /** Whether the rows count while the question is open. */
    public boolean isAmber() {
        return first.is(FileStatus.AMBER);
    }

    /** Whether it is about rows that other files have too. */
    public boolean isDoubt() {
        return Doubt.versionOf(question().id()).isPresent();
    }

    /** Whether an answer may alter a closed period. */
    public boolean isAcceptance() {
        return Doubt.isAcceptance(question().id());
    }

    /** An answer in a few words. */
    public Message answer(int place) {
        Question.Choice choice = question().choices().get(place);
        return Doubt.Answer.of(choice.value())
                .filter(any -> isDoubt())
                .map(Doubt.Answer::label)
                .orElse(choice.label());
    }

    public boolean isRecommended(int place) {
        return place
                == first.doubt().map(Doubt::question).orElseGet(this::question).recommendation();
    }

    /** What an answer does. */
    public Message effect(int place) {
        return first.doubt()
                .map(doubt -> doubt.options().get(place).inWords())
                .orElseGet(() -> question().choices().get(place).label());
    }

    /** Whether it is about all changed columns, which the page can also match one by one. */
    public boolean isAboutHeaders() {
        return ColumnChoices.areAskedBy(question());
    }

    /** Whether an answer can hold from now on, and does not anyway, as one that changes the columns or the lines of all files does. */
    public boolean canLast(int place) {
        return first.doubt()
                .map(doubt -> doubt.canLast(doubt.options().get(place).answer()))
                .orElseGet(() -> !isDoubt()
                        && !LineChanges.isOne(question(), question().choices().get(place))
                        && !(shared
                                && (isAboutHeaders()
                                        || CodeQuestion.hasId(question().id())))
                        && Choices.canLast(question(), question().choices().get(place)));
    }

    /**
     * Names an answer. The answers of a doubt change their order and effect with other files, so its buttons carry the hash of the
     * effects that they showed.
     */
    public String choice(int place) {
        String scope = question().scope();
        return isDoubt()
                ? question().choices().get(place).value() + scope.substring(scope.indexOf('.'))
                : Integer.toString(place);
    }

    /** What a button carries beside the key of {@link #file()}; Telegram has room for 64 bytes. */
    public String action(int place, boolean lasting) {
        return choice(place) + (isDoubt() ? "" : shared ? "-all" : "-file") + (lasting ? "-lasting" : "");
    }

    /** The command that a button stands for; empty if the file does not offer it now. */
    public static Optional<Request> request(FileState state, String action) {
        Matcher parts = ACTION.matcher(action);
        if (state.question().isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        return new ShownQuestion(state, List.of(state.file()), 1, false)
                .request(parts.group(1), "all".equals(parts.group(2)))
                .map(request -> parts.group(3) == null ? request : request.with(Argument.LASTING, true));
    }

    /** The command for the answer that {@link #choice} names so, for all files that wait with the question or for the first. */
    public Optional<Request> request(String name, boolean isForAll) {
        return chosen(name)
                .map(choice -> Choices.request(file().dataset(), question(), choice))
                .map(request -> isForAll ? request : request.with(Argument.FILE_ID, file().fileId()));
    }

    /** The answer that {@link #choice} names so. For a doubt, a number keeps the meaning that it had in release 1.1. */
    private Optional<Question.Choice> chosen(String name) {
        List<Question.Choice> choices = question().choices();
        List<String> numbered = question().kind() == Question.Kind.REPLACES
                ? List.of("replace", "add", Question.REFUSE)
                : List.of(Question.REFUSE, "store");
        if (isDoubt() && name.matches("[0-9]")) {
            return numbered.stream()
                    .skip(Integer.parseInt(name))
                    .findFirst()
                    .flatMap(value -> Choices.find(question(), value));
        }
        return IntStream.range(0, choices.size())
                .filter(place -> choice(place).equals(name))
                .mapToObj(choices::get)
                .findFirst();
    }
}
