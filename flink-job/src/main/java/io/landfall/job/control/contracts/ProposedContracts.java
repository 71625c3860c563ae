package io.landfall.job.control.contracts;

import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.store.ProposedContract;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.Words;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The proposed contracts, for commands. */
final class ProposedContracts {
    private static final String JSON = ".json";

    private final Hdfs hdfs;

    ProposedContracts(Hdfs hdfs) {
        this.hdfs = hdfs;
    }

    /** The contract that is proposed for a new dataset, if there is one. */
    Optional<ProposedContract> find(String dataset) throws IOException {
        return FileRef.isDataset(dataset)
                ? LostFile.read(hdfs, Layout.draft(dataset), ProposedContract.class)
                : Optional.empty();
    }

    ProposedContract required(String dataset) throws IOException, RefusedException {
        Optional<ProposedContract> found = find(dataset);
        if (found.isEmpty()) {
            throw none(dataset);
        }
        return found.get();
    }

    void discard(String dataset) throws IOException {
        hdfs.delete(Layout.draft(dataset));
    }

    /** Says that there is none, and which others there are. */
    RefusedException none(String meant) throws IOException {
        List<String> names = hdfs.names(Layout.DRAFTS).stream()
                .filter(name -> name.endsWith(JSON) && !name.startsWith("."))
                .map(name -> name.substring(0, name.length() - JSON.length()))
                .sorted()
                .toList();
        String name = Order.shortened(meant);
        if (names.isEmpty()) {
            return new RefusedException(Message.of("command.no-proposals").with("dataset", name));
        }
        return new RefusedException(Message.of("command.no-proposal")
                .with("dataset", name)
                .with("hint", Phrases.didYouMean(meant, names))
                .with("others", Words.first(names.stream().map(Message::text).toList())));
    }
}
