package io.landfall.cli.contracts;

import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.form.InvalidFormException;
import io.landfall.contract.internal.formula.TwoReadings;
import io.landfall.contract.store.TableWidth;
import io.landfall.rows.sql.SqlCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Finds the mistakes of contracts. */
@Command(
        name = "check",
        description = "Reports all mistakes in contracts, with line and remedy. Exit code 2 if there is one.")
public final class CheckCommand implements Callable<Integer> {
    private final ToolContext context;

    @Parameters(
            paramLabel = "contract",
            parameterConsumer = VerbLine.AnyWord.class,
            description = "Files, or names of datasets (default: all contracts in LANDFALL_DATASETS).")
    private List<String> files = new ArrayList<>();

    public CheckCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return context.guarded("check", this::run);
    }

    /** Reports only mistakes, for a command that prints the warnings itself. Returns the exit code. */
    public int reportMistakes() {
        return context.guarded("check", this::validContracts);
    }

    private List<DatasetContract> validContracts() throws WrongInputException, IOException {
        List<DatasetContract> contracts = new ArrayList<>();
        List<ContractProblem> problems = new ArrayList<>();
        if (files.isEmpty()) {
            contracts.addAll(ContractReader.readFolder(context.datasets()));
            if (contracts.isEmpty()) {
                throw new WrongInputException(context.datasets() + " holds no contract; " + VerbLine.program()
                        + " draft <file> proposes one");
            }
        }
        for (String file : files) {
            try {
                contracts.add(context.contract(file));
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
        return contracts;
    }

    private void run() throws WrongInputException, IOException {
        List<DatasetContract> contracts = validContracts();
        String names = contracts.stream().map(DatasetContract::dataset).collect(Collectors.joining(", "));
        context.out().println("No mistakes: " + names);
        contracts.forEach(
                contract -> TableWidth.warning(contract).ifPresent(warning -> context.complain("Warning: " + warning)));
        for (DatasetContract contract : contracts) {
            List<String> formulas = new ArrayList<>(contract.evaluation().texts());
            contract.overview().summaries().figures().forEach(figure -> formulas.add(figure.formula()));
            TwoReadings.warnings(formulas)
                    .forEach(warning -> context.complain("Warning: " + contract.dataset() + ": " + warning.english()));
        }
        ContractReader.unchecked(documents()).forEach(rule -> context.complain("Warning: " + rule));
    }

    private List<ContractReader.Document> documents() throws WrongInputException, IOException {
        List<ContractReader.Document> documents = new ArrayList<>();
        for (String name : files) {
            Path file = context.contractFile(name);
            documents.add(
                    new ContractReader.Document(String.valueOf(file.getFileName()), ContractReader.complete(file)));
        }
        return files.isEmpty() ? ContractReader.documents(context.datasets()) : documents;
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
        String file = contract.dataset() + ContractReader.SUFFIX;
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
}
