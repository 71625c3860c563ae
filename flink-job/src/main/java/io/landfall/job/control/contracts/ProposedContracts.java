package io.landfall.job.control.contracts;

import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.Words;
import io.landfall.job.landing.LostFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The proposed contracts, for commands. */
final class ProposedContracts {
    private static final String JSON = ".json";

    /** A forecast ends beside other commands, and must not bring back a proposal that one of them discards. */
    private static final Object WRITING = new Object();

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

    /** Stores a forecast with its proposal, unless that has changed or is gone. */
    void keep(ProposedContract proposed, Forecast forecast) throws IOException {
        synchronized (WRITING) {
            Optional<ProposedContract> now = find(proposed.dataset())
                    .filter(other -> other.yaml().equals(proposed.yaml())
                            && other.survey()
                                    .map(Survey::stamp)
                                    .equals(proposed.survey().map(Survey::stamp)))
                    .flatMap(other -> other.survey().map(survey -> other.with(survey.with(Optional.of(forecast)))));
            if (now.isPresent()) {
                hdfs.write(Layout.draft(proposed.dataset()), Json.bytes(now.get()));
            }
        }
    }

    void discard(String dataset) throws IOException {
        synchronized (WRITING) {
            hdfs.delete(Layout.draft(dataset));
        }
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
