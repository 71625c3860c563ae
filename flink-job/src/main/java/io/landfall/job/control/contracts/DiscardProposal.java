package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.copy.MoveIntoFolder;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code discard}: deletes a proposal. Its files would get a new one, and have no raw copy yet, so they move to a hidden folder of the
 * inbox.
 */
public final class DiscardProposal implements Handler {
    private static final String FOLDER = ".discarded";

    private final ProposedContracts proposals;
    private final MoveIntoFolder waiting;
    private final Path inbox;

    public DiscardProposal(Hdfs hdfs, String inbox) {
        this.proposals = new ProposedContracts(hdfs);
        this.waiting = new MoveIntoFolder(inbox);
        this.inbox = Path.of(inbox);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        ProposedContract proposed = proposals.required(order.required(Argument.DATASET));
        String folder = freeFolder(proposed.dataset());
        for (String path : proposed.paths()) {
            if (waiting.has(path)) {
                Path target = FileNameCodec.path(inbox, folder + "/" + path);
                Files.createDirectories(target.getParent());
                Files.move(FileNameCodec.path(inbox, path), target);
                Files.deleteIfExists(inbox.resolve(InboxNames.newMarker(path)));
            }
        }
        proposals.discard(proposed.dataset());
        return Answer.done(Message.of("verb.discard.done").with("folder", folder));
    }

    private String freeFolder(String dataset) {
        String folder = FOLDER + "/" + dataset;
        for (int number = 2; Files.exists(inbox.resolve(folder)); number++) {
            folder = FOLDER + "/" + dataset + "-" + number;
        }
        return folder;
    }
}
