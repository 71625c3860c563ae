package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.files.ReprocessFiles;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.job.ledger.Reprocessing;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code unsubstitute}: takes a replacement out of the contract in force, and on request out of the stored rows. */
public final class StopSubstituting implements Handler {
    private static final String FILES = "files";

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ApplyContracts apply;
    private final ReprocessFiles reprocess;

    public StopSubstituting(JobContracts contracts, Hdfs hdfs, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.apply = new ApplyContracts(hdfs, clock);
        this.reprocess = new ReprocessFiles(contracts, hdfs, commands, each);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        contracts.latest();
        DatasetContract contract = contracts.of(order.dataset(contracts)).orElseThrow();
        String column = OrderedCorrections.column(order.required(Argument.COLUMN), contract);
        String title = contract.titleOf(column);
        String text = order.required(Argument.VALUE);
        Optional<FileRef[]> files = commands.read(order.id(), FILES, FileRef[].class);
        if (files.isEmpty()) {
            FileRef[] made = order.isOn(Argument.ALL_FILES) ? madeWith(contract, column, text) : new FileRef[0];
            boolean isRemoved = !apply.edit(
                            contract.dataset(),
                            order.requestedBy(),
                            editor -> SubstituteValues.remove(editor, column, text))
                    .isEmpty();
            if (!isRemoved && made.length == 0) {
                throw new RefusedException(
                        Message.of("correction.not-replaced").with("text", text).with("column", title));
            }
            files = Optional.of(commands.keep(order.id(), FILES, made, FileRef[].class));
        }
        contracts.latest();
        if (!order.isOn(Argument.ALL_FILES)) {
            return Answer.done(
                    Message.of("correction.stopped").with("text", text).with("column", title));
        }
        Message done = Message.of("cell.merge.undone").with("text", text).with("column", title);
        Reprocessing.keepReason(hdfs, order.id(), done);
        ClaimEach.Claimed claimed = reprocess.claim(order, List.of(files.get()), List.of());
        return claimed.answer(Message.of("cell.merge.started")
                .with("done", done)
                .with("files", claimed.claims().size()));
    }

    /** The versions in which their contract has replaced the text, according to their notes. */
    private FileRef[] madeWith(DatasetContract contract, String column, String text) throws IOException {
        PinnedContracts pinned = new PinnedContracts(hdfs);
        KnownFiles known = new KnownFiles(hdfs);
        List<FileRef> files = new ArrayList<>();
        for (Version version : MergeSpellings.active(hdfs, contract.dataset())) {
            DatasetContract own = pinned.of(contract.dataset(), version.stored().contract());
            Optional<Message> words = own.reading().replacements().stream()
                    .filter(each -> each.column().equals(column) && each.text().equals(text))
                    .map(each -> each.inWords(own.titleOf(column)))
                    .findFirst();
            if (words.isPresent()
                    && known.entry(version.stored().file()).codedNotes().stream()
                            .anyMatch(note -> note.values().containsValue(words.get()))) {
                files.add(version.stored().file());
            }
        }
        return files.toArray(FileRef[]::new);
    }
}
