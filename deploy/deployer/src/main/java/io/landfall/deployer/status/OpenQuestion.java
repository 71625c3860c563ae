package io.landfall.deployer.status;

import io.landfall.contract.answer.Preview;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Question;
import io.landfall.deployer.terminal.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A question with all files that wait for its answer.
 *
 * @param text the question in English
 * @param question as the first of the files has it, with that file's rows
 */
public record OpenQuestion(String dataset, String id, String text, Question question, List<FileRef> files) {
    private static final int MAX_NAMES = 5;
    private static final int MAX_COLUMNS = 6;

    public OpenQuestion {
        files = List.copyOf(files);
    }

    /** The questions among the newest entries of files, each once. Of changed columns the widest comes first, since its answer may settle the others. */
    static List<OpenQuestion> among(List<? extends FileOutcome> newest) {
        Map<String, List<FileOutcome>> byQuestion = newest.stream()
                .filter(entry -> entry.question().isPresent())
                .sorted(Comparator.comparing(entry -> entry.file().name()))
                .collect(Collectors.groupingBy(
                        entry -> entry.file().dataset() + " "
                                + entry.question().orElseThrow().id(),
                        TreeMap::new,
                        Collectors.toList()));
        return byQuestion.values().stream()
                .map(OpenQuestion::of)
                .sorted(Comparator.comparingInt(open -> -ColumnChoices.proposedBy(open.question())
                        .map(choices -> choices.headers().size())
                        .orElse(0)))
                .toList();
    }

    private static OpenQuestion of(List<FileOutcome> waiting) {
        Question question = waiting.get(0).question().orElseThrow();
        return new OpenQuestion(
                waiting.get(0).file().dataset(),
                question.id(),
                question.text().english(),
                question,
                waiting.stream().map(FileOutcome::file).toList());
    }

    /** The question, each answer with its first rows, and the command that gives one. */
    public List<String> lines(Terminal terminal) {
        return lines(terminal, "waiting");
    }

    /** The same for a file whose rows count meanwhile. */
    public List<String> amberLines(Terminal terminal) {
        return lines(terminal, "amber");
    }

    private List<String> lines(Terminal terminal, String state) {
        List<String> lines = new ArrayList<>(withoutCommand(terminal, state));
        if (Doubt.versionOf(id).isEmpty()) {
            lines.add(terminal.dim("  If no answer fits, open the file on the web page and press \"Show the sheet\"."));
        }
        lines.add("  ./landfall answer " + dataset + " <number> --question " + shellWord(id)
                + (canLast() ? " [--from-now-on]" : ""));
        return lines;
    }

    /** The question, its files behind a word for their state, and each answer with its first rows. */
    public List<String> withoutCommand(Terminal terminal, String state) {
        List<String> lines = new ArrayList<>();
        lines.add(dataset + ": " + terminal.busy(Terminal.plain(text)));
        lines.add("  " + state + ": "
                + Terminal.plain(Phrases.first(files.stream().map(FileRef::name).toList(), MAX_NAMES)
                        .english()));
        for (int i = 0; i < question.choices().size(); i++) {
            Question.Choice choice = question.choices().get(i);
            lines.add("  " + (i + 1) + ") " + Terminal.plain(choice.label().english()));
            Preview.lines(question, choice, MAX_COLUMNS)
                    .forEach(row -> lines.add("       " + terminal.dim(Terminal.plain(row))));
        }
        return lines;
    }

    private boolean canLast() {
        return question.canLast()
                || (question.kind() == Question.Kind.REPLACES
                        && Doubt.versionOf(id).isPresent());
    }

    /** An id as people can copy it into a shell. */
    public static String shellWord(String id) {
        return id.matches("[\\w:@.-]+") ? id : "'" + Terminal.plain(id).replace("'", "'\\''") + "'";
    }
}
