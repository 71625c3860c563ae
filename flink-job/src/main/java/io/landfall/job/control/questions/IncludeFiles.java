package io.landfall.job.control.questions;

import io.landfall.contract.answer.LastingAnswers.Lasting;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Glob;
import io.landfall.drafting.trial.LocalFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code include}: adds a pattern to the contract in force for a file that it leaves out, and for all files with that ending. */
public final class IncludeFiles implements Handler {
    private static final Pattern ENDING =
            Pattern.compile("(?i)(\\.(csv|tsv|txt|jsonl?|xml|html?|dbf)\\.(gz|zst|bz2|zip)|\\.[\\p{L}0-9]{1,10})\\z");

    /** Their first bytes can be the same. */
    private static final Set<FileFormat> JSON = Set.of(FileFormat.JSON_ARRAY, FileFormat.JSON_LINES);

    private final JobContracts contracts;
    private final CommandLog commands;
    private final KeepAnswers kept;
    private final Path inbox;
    private final Clock clock;

    public IncludeFiles(JobContracts contracts, CommandLog commands, KeepAnswers kept, Path inbox, Clock clock) {
        this.contracts = contracts;
        this.commands = commands;
        this.kept = kept;
        this.inbox = inbox;
        this.clock = clock;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        String pattern =
                commands.once(order.id(), "plan", String.class, () -> pattern(contract, order.required(Argument.NAME)));
        kept.add(order, List.of(Lasting.including(pattern, order.requestedBy(), clock.instant())));
        return Answer.done(Message.of("command.include.done")
                .with("dataset", contract.dataset())
                .with("pattern", pattern));
    }

    private String pattern(DatasetContract contract, String name) throws RefusedException {
        String shown = Order.shortened(name);
        if (contract.arrival().exclude().stream().anyMatch(glob -> Glob.of(glob).matches(name))) {
            throw new RefusedException(Message.of("command.include.excluded").with("file", shown));
        }
        if (contract.arrival().include().stream().anyMatch(glob -> Glob.of(glob).matches(name))) {
            throw new RefusedException(Message.of("command.include.matches").with("file", shown));
        }
        FileFormat format = format(contract, name);
        if (contract.readsOnlyDeclared()
                && format != contract.format()
                && !JSON.containsAll(List.of(format, contract.format()))) {
            throw new RefusedException(Message.of("command.include.strict")
                    .with("file", shown)
                    .with("format", format.title())
                    .with("declared", contract.format().title()));
        }
        Matcher ending = ENDING.matcher(name);
        if (!ending.find()) {
            throw new RefusedException(Message.of("command.include.no-ending").with("file", shown));
        }
        return (name.contains("/") ? "**" : "*") + ending.group();
    }

    private FileFormat format(DatasetContract contract, String name) throws RefusedException {
        Message missing = Message.of("command.include.missing")
                .with("file", Order.shortened(name))
                .with("dataset", contract.dataset());
        try {
            Path folder = FileNameCodec.path(inbox, contract.folder()).toRealPath();
            Path file = FileNameCodec.path(folder, name);
            // The name is external input: no links, and no way out of the folder.
            if (name.startsWith("/") || !file.toRealPath().equals(file) || !Files.isRegularFile(file)) {
                throw new RefusedException(missing);
            }
            return new InspectContent(contract, Long.MAX_VALUE).recognise(new LocalFile(file));
        } catch (UnreadableFileException e) {
            throw new RefusedException(e.coded());
        } catch (IOException | IllegalArgumentException e) {
            throw new RefusedException(missing);
        }
    }
}
