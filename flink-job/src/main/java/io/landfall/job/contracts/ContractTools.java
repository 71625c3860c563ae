package io.landfall.job.contracts;

import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.TableWidth;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.sql.SqlCheck;
import io.landfall.engine.trial.ContractEffects;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code ./landfall draft}, {@code check}, {@code try} and {@code rejects}. Only {@code rejects} and {@code try --last} need a
 * running Landfall: its HDFS. Exit code 0 if all is well, 2
 * if an argument, a file or a contract is wrong.
 */
public final class ContractTools {
    private static final int WRONG_INPUT = 2;
    private static final String SUFFIX = ".odcs.yaml";

    private static final String CHECK_USAGE = """
            Usage: ./landfall check [contract…]
            Reports all mistakes in contracts, with line and remedy (default: all contracts in LANDFALL_DATASETS).
            """;

    private static final int EXAMPLES = 20;

    private static final String TRY_USAGE = """
            Usage: ./landfall try <contract> <file>… [options]
                   ./landfall try <contract> --last <n>
            Shows how files would be read, which rows would be stored, and why others not. Stores and publishes nothing.
            The contract is a file or the name of a dataset. Companions are read from beside each file.

              --rows <n>   how many of the stored rows to show, or all (default: 5)
              --json       print one JSON object, whatever the exit code
              --strict     exit with 2 also if a row is rejected (default: only if a file is refused or waits)
              --last <n>   use the newest n files that were processed, and show what the contract changes for them
              --watch      try again whenever the contract or its SQL is saved, with the first 20 rows for each rule
            """;

    private final ToolContext context;

    ContractTools(ToolContext context) {
        this.context = context;
    }

    /** Runs the tool that the first argument names, and exits with its code. */
    public static void main(String[] arguments) {
        ToolContext context = new ToolContext(
                Path.of(System.getProperty("landfall.caller", "")),
                Path.of(System.getProperty("landfall.datasets", "datasets")),
                Path.of(System.getProperty("landfall.reports", "reports")),
                System.getProperty("landfall.hdfs", Setting.HDFS.defaultValue()),
                new PrintStream(System.out, true, StandardCharsets.UTF_8),
                new PrintStream(System.err, true, StandardCharsets.UTF_8),
                Clock.systemUTC(),
                Boolean.getBoolean("landfall.interactive"));
        System.exit(new ContractTools(context).run(arguments));
    }

    /** Runs a tool; returns the exit code. */
    int run(String... arguments) {
        String verb = arguments.length == 0 ? "" : arguments[0];
        List<String> words = List.of(arguments).subList(Math.min(1, arguments.length), arguments.length);
        return guarded(verb, () -> {
            if (words.contains("--help") || words.contains("-h")) {
                context.out().print(usage(verb));
                return;
            }
            switch (verb) {
                case "draft" -> new DraftTool(context).run(words);
                case "check" -> check(words);
                case "try" -> tryOut(words);
                case "rejects" -> new RejectsTool(context).run(words);
                default -> throw new WrongInputException("there are draft, check, try and rejects");
            }
        });
    }

    /** Something that wrong input can prevent. */
    private interface Work {
        void run() throws WrongInputException, IOException;
    }

    /** Prints what is wrong; returns the exit code. */
    private int guarded(String verb, Work work) {
        try {
            work.run();
            return 0;
        } catch (InvalidContractException e) {
            e.problems().forEach(problem -> context.err().println(problem));
        } catch (UnreadableFileException e) {
            boolean isCharset = verb.equals("draft") && e.reason().equals("charset-unsure");
            complain("the file can't be read: " + e.explanation()
                    + (isCharset ? ". For the draft, add --charset <name>" : ""));
        } catch (FileAlreadyExistsException e) {
            complain(e.getFile() + " exists already; choose another name, or remove it first");
        } catch (WrongInputException | IOException e) {
            complain(String.valueOf(e.getMessage()));
        }
        return WRONG_INPUT;
    }

    private static String usage(String verb) {
        return switch (verb) {
            case "draft" -> DraftTool.USAGE;
            case "check" -> CHECK_USAGE;
            case "rejects" -> RejectsTool.USAGE;
            default -> TRY_USAGE;
        };
    }

    private void complain(String reason) {
        context.err().println(UntrustedText.message(reason));
    }

    private void check(List<String> words) throws WrongInputException, IOException {
        List<String> files = ToolArguments.parse(words, List.of(), List.of()).files();
        List<DatasetContract> contracts = new ArrayList<>();
        List<ContractProblem> problems = new ArrayList<>();
        if (files.isEmpty()) {
            contracts.addAll(ContractReader.readFolder(context.datasets()));
            if (contracts.isEmpty()) {
                throw new WrongInputException(
                        context.datasets() + " holds no contract; ./landfall draft <file> proposes one");
            }
        }
        for (String file : files) {
            try {
                contracts.add(contract(file));
            } catch (InvalidContractException e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidContractException(problems);
        }
        for (DatasetContract contract : contracts) {
            sqlProblem(contract).ifPresent(problems::add);
            problems.addAll(formProblems(contract));
        }
        if (!problems.isEmpty()) {
            throw new InvalidContractException(problems);
        }
        String names = contracts.stream().map(DatasetContract::dataset).collect(Collectors.joining(", "));
        context.out().println("No mistakes: " + names);
        contracts.forEach(
                contract -> TableWidth.warning(contract).ifPresent(warning -> complain("Warning: " + warning)));
    }

    /** What the form of its report misses in a contract. */
    private List<ContractProblem> formProblems(DatasetContract contract) throws IOException {
        if (contract.report().isEmpty() || !Files.isDirectory(context.forms())) {
            return List.of();
        }
        ReportBinding binding = contract.report().get();
        List<String> problems;
        try {
            problems = FormCheck.problems(FormFolder.read(context.forms(), binding.form()), contract, binding);
        } catch (InvalidFormException e) {
            problems = List.of("form: " + e.getMessage());
        }
        String file = contract.dataset() + SUFFIX;
        int line = 1;
        if (!problems.isEmpty() && Files.isRegularFile(context.datasets().resolve(file))) {
            List<String> lines = Files.readAllLines(context.datasets().resolve(file));
            while (line < lines.size() && !lines.get(line - 1).contains("landfall.report")) {
                line++;
            }
        }
        int found = line;
        return problems.stream()
                .map(problem -> problem.split(": ", 2))
                .map(parts -> new ContractProblem(file, found, 1, "landfall.report." + parts[0], parts[1]))
                .toList();
    }

    private Optional<ContractProblem> sqlProblem(DatasetContract contract) throws IOException {
        if (contract.sql().isEmpty()) {
            return Optional.empty();
        }
        Map<String, DatasetContract> others = new HashMap<>();
        if (!contract.sql().get().datasets().isEmpty()) {
            ContractReader.readFolder(context.datasets()).forEach(other -> others.put(other.dataset(), other));
        }
        return SqlCheck.problem(contract, others);
    }

    /** Reads a contract by its file or by the name of its dataset. */
    private DatasetContract contract(String name) throws WrongInputException, IOException {
        Path file = contractFile(name);
        return ContractReader.read(String.valueOf(file.getFileName()), ContractReader.complete(file));
    }

    private Path contractFile(String name) throws WrongInputException {
        Path given = context.folder().resolve(name);
        Path file = Files.isRegularFile(given) ? given : context.datasets().resolve(name + SUFFIX);
        if (!Files.isRegularFile(file)) {
            throw new WrongInputException("there is no contract " + given + " and no " + file);
        }
        return file;
    }

    private void tryOut(List<String> words) throws WrongInputException, IOException {
        ToolArguments arguments =
                ToolArguments.parse(words, List.of("--last", "--rows"), List.of("--watch", "--json", "--strict"));
        List<String> files = arguments.files();
        if (files.isEmpty() || (files.size() == 1) != arguments.has("--last")) {
            throw new WrongInputException("give a contract, and files or --last; ./landfall try --help");
        }
        List<String> tried = files.subList(1, files.size());
        if (arguments.has("--watch") && !arguments.has("--last")) {
            new WatchTool(context, contractFile(files.get(0)))
                    .run(() -> guarded(
                            "try", () -> new TryTool(context, arguments, EXAMPLES).run(contract(files.get(0)), tried)));
            return;
        }
        DatasetContract contract;
        try {
            contract = contract(files.get(0));
        } catch (InvalidContractException | WrongInputException e) {
            if (arguments.has("--json")) {
                context.out().println(Json.pretty(Map.of("files", List.of(), "error", String.valueOf(e.getMessage()))));
            }
            throw e;
        }
        if (arguments.has("--last")) {
            String last = arguments.value("--last").orElse("");
            if (!last.matches("[1-9]\\d{0,5}")) {
                throw new WrongInputException("--last " + last + ": must be a number of files, such as 30");
            }
            Message effects = new ContractEffects(Hdfs.connect(context.hdfs()))
                    .compare(contract, Integer.parseInt(last), Long.MAX_VALUE);
            context.out().println(effects.english());
            return;
        }
        new TryTool(context, arguments, 1).run(contract, tried);
    }
}
