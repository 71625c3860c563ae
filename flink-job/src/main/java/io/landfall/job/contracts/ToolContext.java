package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.inspection.LocalCompanions;
import io.landfall.engine.trial.ContractTrial;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.ContractTrial.Violation;
import io.landfall.engine.trial.LocalFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What a tool works with.
 *
 * @param folder relative paths start here
 * @param datasets the folder with the contracts
 * @param forms the folder with the forms of reports
 * @param hdfs Landfall's root on HDFS
 * @param out for results
 * @param err for everything else
 * @param interactive whether a person can answer questions
 */
record ToolContext(
        Path folder,
        Path datasets,
        Path forms,
        String hdfs,
        PrintStream out,
        PrintStream err,
        Clock clock,
        boolean interactive) {
    private static final int MOST_VIOLATIONS = 20;
    private static final int LONGEST_REASON = 200;
    private static final int MOST_COLUMNS = 20;
    private static final int LONGEST_VALUE = 24;
    private static final int ROWS = 3;

    /** A file of this machine. */
    SourceFile file(String name) throws WrongInputException {
        Path path = folder.resolve(name);
        if (!Files.isRegularFile(path)) {
            throw new WrongInputException("there is no file " + path);
        }
        return new SourceFile(String.valueOf(path.getFileName()), new LocalFile(path), clock.instant(), Map.of(), hdfs);
    }

    /** A file of this machine with the parameters of its companions. Warns of required ones that are missing. */
    SourceFile withCompanions(String name, DatasetContract contract) throws WrongInputException, IOException {
        SourceFile file = file(name);
        LocalCompanions companions = LocalCompanions.of(contract, folder.resolve(name), file.original());
        for (String missing : companions.missing()) {
            err.println(UntrustedText.message(name + ": tried without its companion " + missing
                    + ", which is not beside it; in the inbox it would wait for that"));
        }
        return new SourceFile(file.name(), file.original(), file.arrivedAt(), companions.parameters(), hdfs);
    }

    /** Prints how many rows a contract accepts, and why it rejects others. */
    void print(String subject, ContractTrial trial, PrintStream stream) {
        print(subject, trial, 1, stream);
    }

    /**
     * Prints how many rows a contract accepts, and why it rejects others.
     *
     * @param examples how many rows to show for each rule
     */
    void print(String subject, ContractTrial trial, int examples, PrintStream stream) {
        stream.printf(
                Locale.ROOT,
                "%s%,d of %,d rows pass%s%n",
                subject,
                trial.rows() - trial.rejected(),
                trial.rows(),
                trial.rejected() == 0 ? "." : ". The others:");
        for (Violation violation : trial.violations()
                .subList(0, Math.min(MOST_VIOLATIONS, trial.violations().size()))) {
            stream.printf(
                    Locale.ROOT,
                    "  %,d row%s line %d: %s%n",
                    violation.rows(),
                    violation.rows() == 1 ? "," : "s, first",
                    violation.first().line(),
                    UntrustedText.line(violation.first().first().reason().english(), LONGEST_REASON));
            violation.examples().stream()
                    .skip(1)
                    .limit(examples - 1L)
                    .forEach(row -> stream.printf(
                            Locale.ROOT,
                            "      line %d: %s%n",
                            row.line(),
                            UntrustedText.line(row.first().reason().english(), LONGEST_REASON)));
        }
        if (trial.violations().size() > MOST_VIOLATIONS) {
            stream.println("  and " + (trial.violations().size() - MOST_VIOLATIONS) + " other rules");
        }
    }

    /** Prints the first rows that would be stored, a column a line; of many columns the last ones, which SQL adds. */
    void print(TableSample stored, PrintStream stream) {
        int columns = stored.columns().size();
        int first = Math.max(0, columns - MOST_COLUMNS);
        stream.println("  The first rows as they would be stored"
                + (first > 0 ? ", without the first " + first + " columns" : "") + ":");
        for (int column = first; column < columns; column++) {
            StringBuilder line = new StringBuilder("    %-24s"
                    .formatted(UntrustedText.line(stored.columns().get(column).name(), LONGEST_VALUE)));
            for (List<String> row :
                    stored.rows().subList(0, Math.min(ROWS, stored.rows().size()))) {
                line.append(" %-24s".formatted(UntrustedText.line(row.get(column), LONGEST_VALUE)));
            }
            stream.println(line.toString().stripTrailing());
        }
    }
}
