package io.landfall.cli.combine;

import io.landfall.cli.context.StatedOptions;
import io.landfall.cli.context.SystemConsole;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.WrongInputException;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.drafting.sample.Stated;
import io.landfall.totals.table.RowWriter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./landfall combine}: makes one table of a folder. */
@Command(
        name = "combine",
        description = {
            "Makes one table of all files in a folder and its subfolders, and prints its totals by month. It needs no running Landfall, and never changes the files.",
            "Exit code 0 if the table is complete, 3 if a file is missing or a question is open, 2 for wrong arguments."
        })
public final class CombineCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;

    private final ToolContext context;
    private final Terminal terminal;
    private final InputStream keyboard;

    @Parameters(paramLabel = "folder", description = "The folder with the files.")
    private String folder = "";

    @Option(
            names = "--out",
            required = true,
            paramLabel = "file",
            description = "Where to write the rows: .xlsx, .csv or .parquet. Rejected rows go beside it.")
    private String out = "";

    @Option(
            names = "--contract",
            paramLabel = "file",
            description = "Use this contract (default: draft one from the files).")
    private Optional<String> contract = Optional.empty();

    @Option(
            names = "--save-contract",
            paramLabel = "file",
            description = "Write the contract to a new file, such as datasets/sales.odcs.yaml.")
    private Optional<String> saveContract = Optional.empty();

    @Option(
            names = "--yes",
            description = "Take the recommended answer to each question (default without a terminal: leave them open).")
    private boolean yes;

    @Option(
            names = "--strict",
            description =
                    "Also exit with 3 if a row is rejected, a line is left out without proof, or a file has a warning.")
    private boolean strict;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private StatedOptions options = new StatedOptions();

    public CombineCommand(ToolContext context, Terminal terminal, InputStream keyboard) {
        this.context = context;
        this.terminal = terminal;
        this.keyboard = keyboard;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        ProgressLine progress = new ProgressLine(terminal.err(), context.interactive());
        Runtime.getRuntime().addShutdownHook(new Thread(progress::stop, "end the progress line"));
        Result result;
        try {
            result = combine(progress);
        } catch (InvalidContractException e) {
            throw Refusal.wrongInput(e.problems().stream().map(Object::toString).collect(Collectors.joining("\n")));
        } catch (WrongInputException | InvalidEditException e) {
            throw Refusal.wrongInput(Terminal.plain(String.valueOf(e.getMessage())));
        } finally {
            progress.end();
        }
        if (json) {
            terminal.say(ResultJson.of(result));
        } else {
            new Summary(terminal, context.folder()).print(result, yes);
        }
        if (!result.isComplete()) {
            terminal.complain(terminal.bad(missing(result, yes)));
        }
        boolean isRefused = strict && result.hasFindings();
        if (isRefused && result.isComplete()) {
            terminal.complain(
                    terminal.bad("The table is written, but --strict accepts no rejected row and no warning."));
        }
        return result.isComplete() && !isRefused ? 0 : INCOMPLETE;
    }

    private Result combine(ProgressLine progress) throws IOException, InterruptedException, WrongInputException {
        Path files = context.folder().resolve(folder);
        if (!Files.isDirectory(files)) {
            throw new WrongInputException(
                    Files.exists(files)
                            ? folder + " is a file; name the folder that it is in"
                            : "there is no folder " + files);
        }
        Path table = target(out);
        if (!out.contains(".") || !WriteTable.KINDS.contains(RowWriter.kind(table))) {
            throw new WrongInputException("--out " + out + ": must end with .xlsx, .csv or .parquet");
        }
        Optional<Path> contractFile =
                saveContract.isPresent() ? Optional.of(target(saveContract.get())) : Optional.empty();
        if (contractFile.filter(Files::exists).isPresent()) {
            throw new WrongInputException(
                    contractFile.get() + " exists already; choose another name, or remove it first");
        }
        Stated stated = options.stated();
        if (contract.isPresent() && !stated.equals(Stated.NOTHING)) {
            throw new WrongInputException(
                    "--series, --key and --sum can't be used with --contract, which says all three; leave it out, or edit it");
        }
        Interview.Mode mode = yes
                ? Interview.Mode.RECOMMENDED
                : context.interactive() ? Interview.Mode.ASK : Interview.Mode.LEAVE_OPEN;
        BufferedReader lines = new BufferedReader(new InputStreamReader(keyboard, SystemConsole.charset("stdout")));
        Path kept = Memory.beside(table, files.toRealPath());
        Interview interview = new Interview(mode, stated, memory(kept), terminal, lines, progress);
        Optional<Review> review =
                Optional.of(new Review(terminal, interview)).filter(any -> !json && contract.isEmpty());
        Optional<Result> result = Optional.empty();
        while (result.isEmpty()) {
            try {
                result = new CombineFolder(files.toRealPath(), context.hdfs(), interview, review, progress)
                        .run(document(), table, contractFile);
            } catch (InvalidContractException | InvalidEditException | WrongInputException e) {
                if (!interview.takeBack(String.valueOf(e.getMessage()))) {
                    throw e;
                }
            }
        }
        if (interview.memory().hasChanged() && Files.exists(kept)) {
            progress.clear();
            terminal.complain("Your answers are kept in " + shown(kept) + " for the next time.");
        }
        return result.get();
    }

    /** What a person decided in earlier runs, by the file beside the result and by the contract. */
    private Memory memory(Path kept) throws IOException, WrongInputException {
        Memory memory = new Memory();
        memory.load(kept);
        if (!memory.isEmpty()) {
            terminal.complain(
                    "Your earlier answers are taken from " + shown(kept) + ". Without that file, you are asked again.");
        }
        Optional<Document> given = document();
        if (given.isPresent()) {
            ContractReader.read(given.get().name(), given.get().content());
            memory.addAnswersOf(new ContractEditor(given.get().content()));
        }
        return memory;
    }

    private static String shown(Path file) {
        return Terminal.plain(String.valueOf(file.getFileName()));
    }

    private Path target(String name) throws WrongInputException {
        Path file = context.folder().resolve(name).toAbsolutePath().normalize();
        Path parent = Objects.requireNonNullElse(file.getParent(), file);
        if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
            throw new WrongInputException(
                    name + " can't be written: " + parent + " is no folder that you may write to");
        }
        return file;
    }

    private Optional<Document> document() throws WrongInputException, IOException {
        if (contract.isEmpty()) {
            return Optional.empty();
        }
        Path file = context.contractFile(contract.get());
        return Optional.of(new Document(String.valueOf(file.getFileName()), ContractReader.complete(file)));
    }

    private static String missing(Result result, boolean tookRecommended) {
        long files = result.remarks().missingFiles();
        return (files == 0 ? "The result is not final." : "The result lacks " + Summary.count(files, "file") + ".")
                + (result.hasOpenQuestions()
                        ? tookRecommended
                                ? " No answer is recommended for the open questions. Answer them on a terminal, without --yes."
                                : " Answer the questions on a terminal, or add --yes to take the recommended answers."
                        : "")
                + (result.remarks().refused.isEmpty()
                        ? ""
                        : " Correct the files that can't be read, or move them out of the folder.")
                + (Collections.disjoint(result.remarks().splitOff, result.remarks().headless)
                        ? ""
                        : " Files without a header went into another table. Give them the header of the others, or their own if they are of another kind.")
                + (result.remarks().headless.containsAll(result.remarks().splitOff)
                        ? ""
                        : " Some months went into another table. Give their files the same headers, or other names if they are of another kind.");
    }
}
