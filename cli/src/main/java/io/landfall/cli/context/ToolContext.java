package io.landfall.cli.context;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.text.UntrustedText;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.LocalCompanions;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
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
public record ToolContext(
        Path folder,
        Path datasets,
        Path forms,
        String hdfs,
        PrintStream out,
        PrintStream err,
        Clock clock,
        boolean interactive) {

    /** That of this process. */
    public static ToolContext of(Path datasets, Path forms, String hdfs, Terminal terminal) {
        return new ToolContext(
                Path.of(System.getProperty("landfall.caller", "")),
                datasets,
                forms,
                hdfs,
                terminal.out(),
                terminal.err(),
                Clock.systemUTC(),
                Boolean.getBoolean("landfall.interactive"));
    }

    /** A file of this machine. */
    public SourceFile file(String name) throws WrongInputException {
        Path path = folder.resolve(name);
        if (!Files.isRegularFile(path)) {
            throw new WrongInputException("there is no file " + path);
        }
        return new SourceFile(String.valueOf(path.getFileName()), new LocalFile(path), clock.instant(), Map.of(), hdfs);
    }

    /** A file of this machine with the parameters of its companions. Warns of required ones that are missing. */
    public SourceFile withCompanions(String name, DatasetContract contract, Inspection inspection)
            throws WrongInputException, IOException {
        SourceFile file = file(name);
        LocalCompanions companions = LocalCompanions.of(contract, folder.resolve(name), inspection);
        for (String missing : companions.missing()) {
            err.println(UntrustedText.message(name + ": tried without its companion " + missing
                    + ", which is not beside it; in the inbox it would wait for that"));
        }
        boolean isDatedByFolder = contract.series()
                .filter(series -> series.date() == SeriesRules.DateSource.FOLDER)
                .isPresent();
        String path = name.replace(File.separatorChar, '/');
        return new SourceFile(
                isDatedByFolder ? path : file.name(), file.original(), file.arrivedAt(), companions.parameters(), hdfs);
    }

    /** Something that wrong input can prevent. */
    public interface Work {
        void run() throws WrongInputException, IOException;
    }

    /** Prints what is wrong; returns the exit code. */
    public int guarded(String verb, Work work) {
        try {
            work.run();
            return 0;
        } catch (InvalidContractException e) {
            e.problems().forEach(problem -> err.println(problem));
        } catch (UnreadableFileException e) {
            boolean isCharset = verb.equals("draft") && e.reason().equals("charset-unsure");
            complain("the file can't be read: " + e.explanation()
                    + (isCharset ? ". For the draft, add --charset <name>" : ""));
        } catch (FileAlreadyExistsException e) {
            complain(e.getFile() + " exists already; choose another name, or remove it first");
        } catch (WrongInputException | InvalidEditException | IOException e) {
            complain(String.valueOf(e.getMessage()));
        }
        return Refusal.WRONG_INPUT;
    }

    public void complain(String reason) {
        err.println(UntrustedText.message(reason));
    }

    /** Reads a contract by its file or by the name of its dataset. */
    public DatasetContract contract(String name) throws WrongInputException, IOException {
        Path file = contractFile(name);
        return ContractReader.read(String.valueOf(file.getFileName()), ContractReader.complete(file));
    }

    public Path contractFile(String name) throws WrongInputException {
        Path given = folder.resolve(name);
        Path file = Files.isRegularFile(given) ? given : datasets.resolve(name + ContractReader.SUFFIX);
        if (!Files.isRegularFile(file)) {
            throw new WrongInputException("there is no contract " + given + " and no " + file);
        }
        return file;
    }
}
