package io.landfall.job.contracts;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.text.UntrustedText;
import io.landfall.engine.inspection.LocalCompanions;
import io.landfall.engine.manifest.Inspection;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.LocalFile;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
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

    /** A file of this machine. */
    SourceFile file(String name) throws WrongInputException {
        Path path = folder.resolve(name);
        if (!Files.isRegularFile(path)) {
            throw new WrongInputException("there is no file " + path);
        }
        return new SourceFile(String.valueOf(path.getFileName()), new LocalFile(path), clock.instant(), Map.of(), hdfs);
    }

    /** A file of this machine with the parameters of its companions. Warns of required ones that are missing. */
    SourceFile withCompanions(String name, DatasetContract contract, Inspection inspection)
            throws WrongInputException, IOException {
        SourceFile file = file(name);
        LocalCompanions companions = LocalCompanions.of(contract, folder.resolve(name), inspection);
        for (String missing : companions.missing()) {
            err.println(UntrustedText.message(name + ": tried without its companion " + missing
                    + ", which is not beside it; in the inbox it would wait for that"));
        }
        return new SourceFile(file.name(), file.original(), file.arrivedAt(), companions.parameters(), hdfs);
    }
}
