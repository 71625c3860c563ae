package io.landfall.cli.contracts;

import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.context.WrongInputException;
import io.landfall.cli.statement.UnprovenAnswers;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.TypedParameters;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.drafting.trial.ContractEffects;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.TriedForms;
import io.landfall.drafting.trial.WiderContract;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.check.FormChecks;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what a contract would store. */
@Command(
        name = "try",
        description = {
            "Shows how files would be read, which rows would be stored, and why others not. Stores and publishes nothing.",
            "Exit code 2 if a file is refused or waits."
        })
public final class TryCommand implements Callable<Integer> {
    private static final int WATCHED_EXAMPLES = 20;

    private final ToolContext context;

    @Parameters(index = "0", paramLabel = "contract", description = "A file, or the name of a dataset.")
    private String contractName = "";

    @Parameters(
            index = "1..*",
            paramLabel = "file",
            parameterConsumer = VerbLine.AnyWord.class,
            description = "Companions are read from beside each file.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--rows",
            paramLabel = "n",
            description = "How many of the stored rows to show, or all (default: 5).")
    private String shown = "5";

    @Option(names = "--json", description = "Print one JSON object, whatever the exit code.")
    private boolean json;

    @Option(names = "--strict", description = "Exit with 2 also if a row is rejected.")
    private boolean strict;

    @Option(names = "--yes", description = "Take the recommended answer to each question.")
    private boolean yes;

    @Option(
            names = "--last",
            paramLabel = "n",
            description =
                    "Instead of files, use the newest n that were processed, and show what the contract changes for them.")
    private @Nullable String last;

    @Option(
            names = "--watch",
            description = "Try again whenever the contract or its SQL is saved, with the first 20 rows for each rule.")
    private boolean watch;

    public TryCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return context.guarded("try", this::run);
    }

    private void run() throws WrongInputException, IOException {
        if (files.isEmpty() == (last == null)) {
            throw new WrongInputException("give a contract, and files or --last; see --help");
        }
        if (!shown.matches("all|\\d{1,9}")) {
            throw new WrongInputException("--rows " + shown + ": must be a number of rows, or all");
        }
        if (last != null) {
            compare(contract(), last);
        } else if (watch) {
            new WatchTool(context, context.contractFile(contractName))
                    .run(() -> context.guarded("try", () -> tryFiles(contract())));
        } else {
            tryFiles(contract());
        }
    }

    private DatasetContract contract() throws WrongInputException, IOException {
        try {
            return context.contract(contractName);
        } catch (InvalidContractException | WrongInputException e) {
            if (json) {
                context.out().println(Json.pretty(Map.of("files", List.of(), "error", String.valueOf(e.getMessage()))));
            }
            throw e;
        }
    }

    private void compare(DatasetContract contract, String count) throws WrongInputException, IOException {
        if (!count.matches("[1-9]\\d{0,5}")) {
            throw new WrongInputException("--last " + count + ": must be a number of files, such as 30");
        }
        Message effects = new ContractEffects(Hdfs.connect(context.hdfs()))
                .compare(contract, Integer.parseInt(count), Long.MAX_VALUE);
        context.out().println(effects.english());
    }

    /**
     * What would become of a file. It has a trial if its rows were read, and an obstacle unless they would count.
     *
     * @param recommended the questions whose recommendations were taken
     */
    record Outcome(
            String name,
            Optional<ContractTrial> trial,
            Optional<UnreadableFileException> obstacle,
            List<Question> recommended) {
        Optional<Question> question() {
            return obstacle.flatMap(UnreadableFileException::question);
        }

        boolean isUnconfirmed() {
            return !recommended.isEmpty();
        }

        Optional<Statement> statement() {
            return trial.flatMap(ContractTrial::statement).map(found -> isUnconfirmed() ? found.unconfirmed() : found);
        }
    }

    static UnprovenAnswers unproven(List<Outcome> outcomes) {
        UnprovenAnswers unproven = new UnprovenAnswers();
        outcomes.stream()
                .filter(outcome -> outcome.isUnconfirmed() && outcome.obstacle().isEmpty())
                .forEach(outcome -> outcome.trial()
                        .flatMap(ContractTrial::statement)
                        .ifPresent(statement -> unproven.add(outcome.name(), statement, outcome.recommended())));
        return unproven;
    }

    private void tryFiles(DatasetContract contract) throws WrongInputException, IOException {
        TrialText text = new TrialText(context.out(), watch ? WATCHED_EXAMPLES : 1);
        List<Outcome> outcomes = new ArrayList<>();
        // A form's year to date needs the other files. Any other outcome is printed at once.
        boolean printsAtOnce = !json && !FormChecks.applyUnder(contract);
        try {
            for (String file : files) {
                Outcome outcome = outcome(contract, file);
                outcomes.add(outcome);
                if (printsAtOnce) {
                    text.print(outcome, contract);
                }
            }
        } finally {
            checkForms(outcomes);
            if (json) {
                context.out().println(TrialJson.of(outcomes, contract));
            } else {
                if (!printsAtOnce) {
                    outcomes.forEach(outcome -> text.print(outcome, contract));
                }
                unproven(outcomes).warnings().forEach(warning -> context.out().println("Warning: " + warning));
            }
        }
        long waiting = outcomes.stream()
                .filter(outcome -> outcome.question().isPresent())
                .count();
        long refused = outcomes.stream()
                        .filter(outcome -> outcome.obstacle().isPresent())
                        .count()
                - waiting;
        long partial = outcomes.stream()
                .flatMap(outcome -> outcome.trial().stream())
                .filter(trial -> trial.rejected() > 0)
                .count();
        String ofAll = " of " + files.size() + " files would ";
        if (refused > 0) {
            throw new WrongInputException(refused + ofAll + "be refused");
        }
        if (waiting > 0) {
            throw new WrongInputException(waiting + ofAll + "wait for an answer");
        }
        if (partial > 0 && strict) {
            throw new WrongInputException(partial + ofAll + "have rejected rows");
        }
    }

    /** Adds the checks of forms, as if only these files had arrived. */
    private static void checkForms(List<Outcome> outcomes) {
        List<TriedForms> counting = outcomes.stream()
                .filter(outcome -> outcome.obstacle().isEmpty())
                .flatMap(outcome -> outcome.trial().flatMap(ContractTrial::forms).stream())
                .toList();
        outcomes.replaceAll(outcome -> new Outcome(
                outcome.name(),
                outcome.trial().map(trial -> trial.among(counting)),
                outcome.obstacle(),
                outcome.recommended()));
    }

    private Outcome outcome(DatasetContract contract, String name) throws WrongInputException, IOException {
        Map<String, String> answers = new HashMap<>();
        List<Question> recommended = new ArrayList<>();
        while (true) {
            Outcome outcome = outcome(contract, name, answers);
            Optional<Question> open = outcome.question()
                    .filter(question -> yes && !question.recommendsNone() && !answers.containsKey(question.id()));
            if (open.isEmpty()) {
                return new Outcome(name, outcome.trial(), outcome.obstacle(), recommended);
            }
            recommended.add(open.get());
            answers.put(open.get().id(), open.get().recommended().orElseThrow().value());
        }
    }

    /** The forms of the dataset are not known here, so only what the contract expects is checked. */
    private static Inspection withParameterNotes(
            DatasetContract contract, ContractTrial.SourceFile file, Inspection inspection) throws IOException {
        Map<String, String> parameters = file.landed(contract, inspection).parameters();
        ExpectedParameters expected = ExpectedParameters.of(contract, List.of());
        List<String> required = expected.required(parameters);
        if (!required.isEmpty()) {
            throw new UnreadableFileException(
                    TypedParameters.question(FileRef.idOf(contract.dataset(), file.name()), required));
        }
        Inspection noted = inspection;
        for (Message problem : expected.problems(parameters)) {
            noted = noted.withNote(problem);
        }
        return noted;
    }

    private Outcome outcome(DatasetContract declared, String name, Map<String, String> answers)
            throws WrongInputException, IOException {
        long rows = shown.equals("all") ? Long.MAX_VALUE : Long.parseLong(shown);
        try {
            Original original = context.file(name).original();
            Inspection first = new InspectContent(declared, Long.MAX_VALUE, answers).inspect(original);
            List<Growth> texts = WiderContract.asText(declared, answers);
            List<Growth> needs = new ArrayList<>(first.growth());
            needs.addAll(texts);
            Optional<DatasetContract> wider = needs.isEmpty()
                    ? Optional.empty()
                    : WiderContract.of(ContractReader.complete(context.contractFile(contractName)), needs);
            DatasetContract contract = wider.orElse(declared);
            Inspection inspection = wider.isEmpty()
                    ? first
                    : new InspectContent(contract, Long.MAX_VALUE, answers)
                            .inspect(original)
                            .needing(first.growth());
            if (wider.isPresent()) {
                for (Growth text : texts) {
                    inspection = inspection.withNote(text.note());
                }
            }
            ContractTrial.SourceFile file = context.withCompanions(name, contract, inspection);
            Inspection dated = withParameterNotes(contract, file, file.dated(contract, inspection, answers));
            ContractTrial trial = ContractTrial.of(contract, file, dated, rows);
            return new Outcome(
                    name,
                    Optional.of(trial),
                    contract.fileRules().permit(trial.rows(), trial.rejected())
                            ? Optional.empty()
                            : Optional.of(new UnreadableFileException("limits", Message.of("try.file-rules"))),
                    List.of());
        } catch (UnreadableFileException e) {
            return new Outcome(name, Optional.empty(), Optional.of(e), List.of());
        }
    }

    /** What people call the stored columns: their headers, or else their names. */
    static List<String> headers(ContractTrial trial, DatasetContract contract) {
        Map<String, String> declared =
                contract.columns().stream().collect(Collectors.toMap(Column::name, Column::source));
        return trial.stored().result().columns().stream()
                .map(column -> declared.getOrDefault(column.name(), column.name()))
                .toList();
    }
}
