package io.landfall.bot.file;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Question;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A question with the files that an answer would be for.
 *
 * @param question as the first of the files has it, with that file's rows
 * @param files the first few
 * @param count how many there are
 * @param shared whether an answer is for all files that wait with the question, also those that come meanwhile
 */
public record ShownQuestion(Question question, List<FileRef> files, long count, boolean shared) {
    private static final Pattern ACTION = Pattern.compile("([0-9])-(file|all)(-lasting)?");

    /** Copies the list. */
    public ShownQuestion {
        files = List.copyOf(files);
    }

    /** The question of one file, if it waits. */
    public static Optional<ShownQuestion> of(FileState state) {
        return state.openQuestion().map(question -> new ShownQuestion(question, List.of(state.file()), 1, false));
    }

    /** The file whose rows are shown. */
    public FileRef file() {
        return files.get(0);
    }

    /** What a button carries beside the key of {@link #file()}; Telegram has no room for the answer itself. */
    public String action(int place, boolean lasting) {
        return place + (shared ? "-all" : "-file") + (lasting ? "-lasting" : "");
    }

    /** The arguments of the command that a button stands for; empty if the file never offered it. */
    public static Optional<Map<String, String>> arguments(FileState state, String action) {
        Matcher parts = ACTION.matcher(action);
        Optional<Question> question = state.question();
        if (question.isEmpty()
                || !parts.matches()
                || Integer.parseInt(parts.group(1)) >= question.get().choices().size()) {
            return Optional.empty();
        }
        Map<String, String> arguments = new TreeMap<>();
        arguments.put("dataset", state.file().dataset());
        arguments.put("question", question.get().id());
        arguments.put("choice", Choices.argument(question.get().choices().get(Integer.parseInt(parts.group(1)))));
        if (parts.group(2).equals("file")) {
            arguments.put("fileId", state.file().fileId());
        }
        if (parts.group(3) != null) {
            arguments.put("lasting", "true");
        }
        return Optional.of(arguments);
    }
}
