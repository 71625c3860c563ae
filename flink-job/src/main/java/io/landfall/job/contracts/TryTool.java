package io.landfall.job.contracts;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.inspection.InspectContent;
import io.landfall.engine.manifest.Inspection;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code ./landfall try} with files: shows what would be stored. */
final class TryTool {
    private static final String DEFAULT_ROWS = "5";

    private final ToolContext context;
    private final ToolArguments arguments;
    private final TrialText text;
    private final long rows;

    /** Shows so many {@code examples} of each broken rule. */
    TryTool(ToolContext context, ToolArguments arguments, int examples) throws WrongInputException {
        this.context = context;
        this.arguments = arguments;
        this.text = new TrialText(context.out(), examples);
        String wanted = arguments.value("--rows").orElse(DEFAULT_ROWS);
        if (!wanted.matches("all|\\d{1,9}")) {
            throw new WrongInputException("--rows " + wanted + ": must be a number of rows, or all");
        }
        this.rows = wanted.equals("all") ? Long.MAX_VALUE : Long.parseLong(wanted);
    }

    /** What would become of a file. It has a trial if its rows were read, and an obstacle unless they would count. */
    record Outcome(String name, Optional<ContractTrial> trial, Optional<UnreadableFileException> obstacle) {
        Optional<Question> question() {
            return obstacle.flatMap(UnreadableFileException::question);
        }
    }

    void run(DatasetContract contract, List<String> files) throws WrongInputException, IOException {
        List<Outcome> outcomes = new ArrayList<>();
        try {
            for (String file : files) {
                Outcome outcome = outcome(contract, file);
                outcomes.add(outcome);
                if (!arguments.has("--json")) {
                    text.print(outcome, contract);
                }
            }
        } finally {
            if (arguments.has("--json")) {
                context.out().println(TrialJson.of(outcomes, contract));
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
        if (partial > 0 && arguments.has("--strict")) {
            throw new WrongInputException(partial + ofAll + "have rejected rows");
        }
    }

    private Outcome outcome(DatasetContract contract, String name) throws WrongInputException, IOException {
        try {
            Inspection inspection = new InspectContent(contract, Long.MAX_VALUE)
                    .inspect(context.file(name).original());
            ContractTrial trial =
                    ContractTrial.of(contract, context.withCompanions(name, contract, inspection), inspection, rows);
            return new Outcome(
                    name,
                    Optional.of(trial),
                    contract.fileRules().permit(trial.rows(), trial.rejected())
                            ? Optional.empty()
                            : Optional.of(new UnreadableFileException("limits", Message.of("try.file-rules"))));
        } catch (UnreadableFileException e) {
            return new Outcome(name, Optional.empty(), Optional.of(e));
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
