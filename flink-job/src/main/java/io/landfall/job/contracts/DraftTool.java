package io.landfall.job.contracts;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.engine.draft.ContractDraft;
import io.landfall.engine.draft.Questions;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ./landfall draft}: proposes a contract for a file, and tries it on that file. */
final class DraftTool {
    static final String USAGE = """
            Usage: ./landfall draft <file>… [options]
            Proposes a contract for the files of a new dataset, from all rows of some files, and tries it on them.
            Reads CSV, workbooks (XLSX, XLS, ODS, HTML), JSON, XML, DBF, Parquet and Avro, also compressed.

              --out <file>       write the contract to a new file, such as datasets/sales.odcs.yaml (default: print it)
              --dataset <name>   name of the dataset (default: from --out, or else from the file's name)
              --charset <name>   charset of a text (default: detected)
              --yes              take the preselected answer to each question (default without a terminal: leave them open)
              --strict           exit with 2 unless every file would be stored whole
            """;

    private static final Pattern CONTRACT = Pattern.compile("(?:.*/)?([a-z][a-z0-9-]{0,63})\\.odcs\\.yaml");

    private final ToolContext context;

    DraftTool(ToolContext context) {
        this.context = context;
    }

    void run(List<String> words) throws WrongInputException, IOException {
        ToolArguments arguments =
                ToolArguments.parse(words, List.of("--out", "--dataset", "--charset"), List.of("--yes", "--strict"));
        if (arguments.files().isEmpty()) {
            throw new WrongInputException("give a file; ./landfall draft --help shows the options");
        }
        String dataset = arguments
                .value("--dataset")
                .or(() -> arguments
                        .value("--out")
                        .map(CONTRACT::matcher)
                        .filter(Matcher::matches)
                        .map(name -> name.group(1)))
                .orElse("");
        if (!dataset.isEmpty() && !dataset.matches("[a-z][a-z0-9-]{0,63}")) {
            throw new WrongInputException(
                    "--dataset " + dataset + ": must be lowercase letters, digits and -, a letter first");
        }
        String charset = arguments.value("--charset").orElse(CsvDialect.FIND_CHARSET);
        if (!charset.equals(CsvDialect.FIND_CHARSET) && !isCharset(charset)) {
            throw new WrongInputException("--charset " + charset + ": is not a charset of this Java; try windows-1251");
        }
        boolean asks = context.interactive() && !arguments.has("--yes");
        List<SourceFile> files = new ArrayList<>();
        for (String file : arguments.files()) {
            files.add(context.file(file));
        }
        ContractDraft draft = ContractDraft.of(
                files, dataset, charset, asks ? this::ask : arguments.has("--yes") ? this::assume : new LeaveOpen());
        if (arguments.has("--out")) {
            Path target = context.folder().resolve(arguments.value("--out").orElse(""));
            Files.writeString(target, draft.yaml(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } else {
            context.out().print(draft.yaml());
            context.out().flush();
            context.err().println();
        }
        TrialText text = new TrialText(context.err(), 1);
        for (int i = 0; i < files.size(); i++) {
            text.print(files.get(i).name(), draft.trials().get(i));
        }
        draft.waiting()
                .forEach(question -> context.err().println("In the inbox it would wait for an answer: " + question));
        if (arguments.has("--strict")
                && (!draft.waiting().isEmpty() || draft.trials().stream().anyMatch(trial -> trial.rejected() > 0))) {
            throw new WrongInputException("not every file would be stored whole");
        }
        String name = draft.contract().dataset();
        context.err()
                .println(
                        arguments.has("--out")
                                ? "./landfall apply puts the contract into force; then put files into inbox/" + name
                                        + "/"
                                : "To use the contract, add --out datasets/" + name + ".odcs.yaml");
    }

    /** Answers nothing. */
    private static final class LeaveOpen implements Questions {
        @Override
        public int choose(Message question, List<Message> answers, int preselected) {
            return preselected;
        }

        @Override
        public boolean isAnswered() {
            return false;
        }
    }

    private static boolean isCharset(String name) {
        try {
            return Charset.isSupported(name);
        } catch (IllegalArgumentException e) {
            return false; // not even the form of a name
        }
    }

    private int ask(Message question, List<Message> answers, int preselected) {
        context.err().println(question);
        for (int i = 0; i < answers.size(); i++) {
            context.err().println("  " + (i + 1) + "  " + answers.get(i) + (i == preselected ? "  [Enter]" : ""));
        }
        try {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            String line = in.readLine();
            String answer = line == null ? "" : line.strip();
            for (int i = 0; i < answers.size(); i++) {
                if (answer.equals(String.valueOf(i + 1))) {
                    return i;
                }
            }
            return preselected;
        } catch (IOException e) {
            return preselected; // there is no one to answer
        }
    }

    private int assume(Message question, List<Message> answers, int preselected) {
        context.err().println(question + " Assumed: " + answers.get(preselected) + ".");
        return preselected;
    }
}
