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
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads what people type behind a verb in the chat, by the verb's arguments.
 *
 * @param knownId the id of a file by its dataset and name, if Landfall has seen it
 */
record TypedWords(Verb verb, BiFunction<String, String, Optional<String>> knownId) {
    /** Asks for all files that were sealed under another contract than now. */
    private static final String OLDER = "older";

    private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z][A-Za-z0-9]*$");

    /** Limits the queries that a long reason causes. */
    private static final int MAX_NAME_WORDS = 30;

    TypedWords(Verb verb) {
        this(verb, (_, _) -> Optional.empty());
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

    /** Joins the words of a file's name, which stands between the dataset and a reason. */
    private List<String> withWholeName(List<String> words) {
        if (words.size() < 3 || Argument.FILE_ID.accepts(words.get(1))) {
            return words;
        }
        int end = knownEnds(words).findFirst().orElseGet(() -> endOfUnknownName(words));
        List<String> joined = new ArrayList<>(List.of(words.getFirst(), name(words, end)));
        joined.addAll(words.subList(end, words.size()));
        return joined;
    }

    /** The known files with whose names the words behind the dataset begin. Several make the command ambiguous. */
    List<String> knownNames(List<String> words) {
        return knownEnds(words).mapToObj(end -> name(words, end)).toList();
    }

    private IntStream knownEnds(List<String> words) {
        int last = verb.required().contains(Argument.FILE_ID) ? Math.min(words.size(), 1 + MAX_NAME_WORDS) : 0;
        return IntStream.rangeClosed(2, last)
                .filter(end -> knownId.apply(words.getFirst(), name(words, end)).isPresent());
    }

    private static String name(List<String> words, int end) {
        return String.join(" ", words.subList(1, end));
    }

    /** A name that is not known ends with its extension, or is one word. */
    private static int endOfUnknownName(List<String> words) {
        for (int end = 2; end < words.size(); end++) {
            if (EXTENSION.matcher(words.get(end - 1)).find()) {
                return end;
            }
        }
        return 2;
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
        return Argument.FILE_ID.accepts(meant)
                ? meant
                : knownId.apply(dataset, meant).orElseGet(() -> FileRef.idOf(dataset, meant));
    }
}
