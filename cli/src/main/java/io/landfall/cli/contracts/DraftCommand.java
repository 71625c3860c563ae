package io.landfall.cli.contracts;

import io.landfall.cli.context.StatedOptions;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.question.DraftQuestions;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./landfall draft}: proposes a contract for a file, and tries it on that file. */
@Command(
        name = "draft",
        description = {
            "Proposes a contract for the files of a new dataset, from all rows of some files, and tries it on them.",
            "Reads CSV, workbooks (XLSX, XLS, ODS, HTML), JSON, XML, DBF, Parquet and Avro, also compressed."
        })
public final class DraftCommand implements Callable<Integer> {

    private static final Pattern CONTRACT = Pattern.compile("(?:.*[/\\\\])?([a-z][a-z0-9-]{0,63})\\.odcs\\.yaml");

    private static final int MAX_FILES = 5;

    private final ToolContext context;

    @Parameters(
            arity = "1..*",
            paramLabel = "file",
            parameterConsumer = VerbLine.AnyWord.class,
            description = "Files of the dataset.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "file",
            description = "Write the contract to a new file, such as datasets/sales.odcs.yaml (default: print it).")
    private Optional<String> out = Optional.empty();

    @Option(
            names = "--dataset",
            paramLabel = "name",
            description = "Name of the dataset (default: from --out, or else from the file's name).")
    private Optional<String> named = Optional.empty();

    @Option(names = "--charset", paramLabel = "name", description = "Charset of a text (default: detected).")
    private String charset = CsvDialect.FIND_CHARSET;

    @Option(
            names = "--yes",
            description = "Take the preselected answer to each question (default without a terminal: leave them open).")
    private boolean yes;

    @Option(names = "--strict", description = "Exit with 2 unless every file would be stored whole.")
    private boolean strict;

    @Mixin
    private StatedOptions options = new StatedOptions();

    private Optional<Question> openSeries = Optional.empty();

    public DraftCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return context.guarded("draft", this::run);
    }

    private void run() throws WrongInputException, IOException {
        String dataset = named.or(() ->
                        out.map(CONTRACT::matcher).filter(Matcher::matches).map(name -> name.group(1)))
                .orElse("");
        if (!dataset.isEmpty() && !FileRef.isDataset(dataset)) {
            throw new WrongInputException(
                    "--dataset " + dataset + ": must be lowercase letters, digits and -, a letter first");
        }
        if (!charset.equals(CsvDialect.FIND_CHARSET) && !isCharset(charset)) {
            throw new WrongInputException("--charset " + charset + ": is not a charset of this Java; try windows-1251");
        }
        boolean asks = context.interactive() && !yes;
        List<SourceFile> files = files();
        Stated stated = options.stated();
        ContractDraft draft = ContractDraft.of(files, dataset, charset, new Questions() {
            @Override
            public Optional<Choice> choose(Question question) {
                Optional<Choice> chosen = asks ? ask(question) : yes ? assume(question) : Optional.empty();
                if (chosen.isEmpty() && DraftQuestions.isAboutSeries(question)) {
                    openSeries = Optional.of(question);
                }
                return chosen;
            }

            @Override
            public Stated stated() {
                return stated;
            }
        });
        StatedOptions.check(stated, List.of(draft.contract()));
        if (out.isPresent()) {
            Path target = context.folder().resolve(out.get());
            Files.writeString(target, draft.yamlWithRemarks(), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        } else {
            context.out().print(draft.yamlWithRemarks());
            context.out().flush();
            context.err().println();
        }
        printTrials(files, draft.trials(), !asks || !draft.waiting().isEmpty());
        draft.waiting().stream()
                .limit(MAX_FILES)
                .forEach(question -> context.err().println("In the inbox it would wait for an answer: " + question));
        if (draft.waiting().size() > MAX_FILES) {
            context.err().println("Further questions: " + (draft.waiting().size() - MAX_FILES));
        }
        openSeries.ifPresent(question -> context.complain(question.text() + " The draft only assumes that "
                + question.likeliest().label() + ". To decide, add --series."));
        if (strict && (!draft.waiting().isEmpty() || draft.trials().stream().anyMatch(trial -> trial.rejected() > 0))) {
            throw new WrongInputException("not every file would be stored whole");
        }
        String name = draft.contract().dataset();
        boolean isJar = Boolean.getBoolean("landfall.jar");
        String save = "To use the contract, add --out " + (isJar ? "" : "datasets/") + name + ".odcs.yaml";
        String use = isJar
                ? "To use it: " + VerbLine.program() + " combine <folder> --out all.xlsx --contract <this file>"
                : "./landfall apply puts the contract into force; then put files into inbox/" + name + "/";
        context.err().println(out.isPresent() ? use : save);
    }

    /** Of many files, prints those that most need attention, and the sum of all. */
    private void printTrials(List<SourceFile> files, List<ContractTrial> trials, boolean isUnconfirmed) {
        TrialText text = new TrialText(context.err(), 1);
        IntStream.range(0, files.size())
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> !hasFault(trials.get(i)))
                        .thenComparingInt(i -> -trials.get(i).notes().size()))
                .limit(MAX_FILES)
                .sorted()
                .forEach(i -> text.print(files.get(i).name(), trials.get(i), statement(trials.get(i), isUnconfirmed)));
        if (files.size() > MAX_FILES) {
            long rows = trials.stream().mapToLong(ContractTrial::rows).sum();
            long rejected = trials.stream().mapToLong(ContractTrial::rejected).sum();
            long faulty = trials.stream().filter(DraftCommand::hasFault).count();
            PrintStream err = context.err();
            err.printf(Locale.ROOT, "All %,d files: %,d of %,d rows pass.%n", files.size(), rows - rejected, rows);
            err.println("Files with rejected rows or failed checks: " + faulty + ". " + VerbLine.program()
                    + " try shows every file.");
        }
    }

    /** A draft shows a statement only for lines that may be lost. */
    private static Optional<Statement> statement(ContractTrial trial, boolean isUnconfirmed) {
        return trial.statement()
                .map(found -> isUnconfirmed ? found.unconfirmed() : found)
                .filter(found -> found.item(Statement.Kind.UNPROVEN).isPresent());
    }

    private static boolean hasFault(ContractTrial trial) {
        return trial.rejected() > 0 || !trial.checks().failures().isEmpty();
    }

    private static boolean isCharset(String name) {
        try {
            return Charset.isSupported(name);
        } catch (IllegalArgumentException e) {
            return false; // not even the form of a name
        }
    }

    /** The files, named by their paths below the folder that has them all: subfolders may be senders or dates. */
    private List<SourceFile> files() throws WrongInputException {
        List<Path> paths = names.stream()
                .map(name -> context.folder().resolve(name).toAbsolutePath().normalize())
                .toList();
        Path common = paths.get(0).resolve("..").normalize();
        for (Path path : paths) {
            while (!path.startsWith(common) && common.getParent() != null) {
                common = common.getParent();
            }
        }
        List<SourceFile> files = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            SourceFile file = context.file(names.get(i));
            String name = (paths.get(i).startsWith(common) ? common.relativize(paths.get(i)) : paths.get(i))
                    .toString()
                    .replace(File.separatorChar, '/');
            files.add(new SourceFile(name, file.original(), file.arrivedAt(), file.parameters(), file.hdfs()));
        }
        return files;
    }

    private Optional<Choice> ask(Question question) {
        List<Choice> choices = question.choices();
        context.err().println(question.text());
        for (int i = 0; i < choices.size(); i++) {
            context.err()
                    .println("  " + (i + 1) + "  " + choices.get(i).label()
                            + (i == question.recommendation() ? "  [Enter]" : ""));
        }
        try {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            String line = in.readLine();
            return Choices.numbered(question, line == null ? "" : line.strip()).or(question::recommended);
        } catch (IOException e) {
            return question.recommended(); // there is no one to answer
        }
    }

    private Optional<Choice> assume(Question question) {
        String outcome = question.recommended()
                .map(choice -> "Assumed: " + choice.label())
                .orElse("No answer is recommended, so it stays open");
        context.err().println(question.text() + " " + outcome + ".");
        return question.recommended();
    }
}
