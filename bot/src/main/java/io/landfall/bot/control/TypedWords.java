package io.landfall.bot.control;

import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.layout.FileRef;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** Reads what people type behind a verb in the chat, by the verb's arguments. */
record TypedWords(Verb verb, BinaryOperator<String> idOfName) {
    /** Asks for all files that were sealed under another contract than now. */
    private static final String OLDER = "older";

    private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z][A-Za-z0-9]*$");

    TypedWords(Verb verb) {
        this(verb, FileRef::idOf);
    }

    /** The command as one would type it. */
    String example(String dataset, Texts texts) {
        StringBuilder example = new StringBuilder("/" + verb.word());
        for (Argument<?> argument : verb.required()) {
            example.append(' ')
                    .append(argument.equals(Argument.DATASET) ? dataset : texts.get("example." + argument.key()));
        }
        return example + (choosesFiles() ? " 2026-04-01 2026-04-30" : "");
    }

    /** Key of the text that says what the words lack. */
    String wanted() {
        if (!verb.required().contains(Argument.DATASET)) {
            return "want." + verb.word();
        }
        Argument<?> last = verb.required().get(verb.required().size() - 1);
        return "want." + (choosesFiles() ? "files" : last.equals(Argument.FILE_ID) ? "file" : last.key());
    }

    private boolean choosesFiles() {
        return verb.optional().containsAll(List.of(Argument.FILE_ID, Argument.FROM));
    }

    /** A word for each required argument; a last one that may have spaces takes the rest. Empty if the words don't fit. */
    Optional<Request> read(List<String> typed) {
        List<String> words = verb.required().contains(Argument.FILE_ID) ? withWholeName(typed) : typed;
        if (choosesFiles()) {
            return words.size() < 2 ? Optional.empty() : files(words.get(0), words.subList(1, words.size()));
        }
        List<Argument<?>> wanted = verb.required().isEmpty() && words.size() == 1
                ? verb.optional().stream().limit(1).toList()
                : verb.required();
        boolean takesRest = wanted.size() > 1;
        if (words.size() < wanted.size() || (words.size() > wanted.size() && !takesRest)) {
            return Optional.empty();
        }
        Map<String, String> arguments = new TreeMap<>();
        for (int i = 0; i < wanted.size(); i++) {
            String value = String.join(" ", words.subList(i, i == wanted.size() - 1 ? words.size() : i + 1));
            arguments.put(
                    wanted.get(i).key(), wanted.get(i).equals(Argument.FILE_ID) ? fileId(words.get(0), value) : value);
        }
        Request request = new Request(verb, arguments);
        return Optional.of(verb.optional().contains(Argument.ASK) ? request.with(Argument.ASK, true) : request)
                .filter(read -> read.problem().isEmpty());
    }

    /** Joins the words of a file's name, which follows the dataset and ends with its extension: {@code North 2026-03.xlsx}. */
    private static List<String> withWholeName(List<String> words) {
        for (int last = 1; last < words.size() - 1 && !Argument.FILE_ID.accepts(words.get(1)); last++) {
            if (EXTENSION.matcher(words.get(last)).find()) {
                List<String> joined = new ArrayList<>(words.subList(last + 1, words.size()));
                joined.addAll(0, List.of(words.getFirst(), String.join(" ", words.subList(1, last + 1))));
                return joined;
            }
        }
        return words;
    }

    private Optional<Request> files(String dataset, List<String> words) {
        Request request = verb.with(Argument.DATASET, dataset);
        long days = words.stream().filter(Argument.FROM::accepts).count();
        if (words.equals(List.of(OLDER)) && verb == Verb.REPROCESS) {
            return Optional.of(request.with(Argument.OLDER_CONTRACTS, true));
        }
        if (words.size() == 1 || days == 0) {
            return Optional.of(request.with(Argument.FILE_ID, fileId(dataset, String.join(" ", words))));
        }
        return words.size() == 2 && days == 2
                ? Optional.of(request.with(Argument.FROM, LocalDate.parse(words.get(0)))
                        .with(Argument.TO, LocalDate.parse(words.get(1))))
                : Optional.empty();
    }

    /** An id stands for itself; of anything else the id is made as for a file of that name. */
    private String fileId(String dataset, String meant) {
        return Argument.FILE_ID.accepts(meant) ? meant : idOfName.apply(dataset, meant);
    }
}
