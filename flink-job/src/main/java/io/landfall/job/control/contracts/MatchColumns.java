package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ColumnMatches;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.layout.header.ColumnNames;
import io.landfall.engine.storage.ReadSample;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.control.order.RefusedException;
import io.landfall.job.landing.commit.Commits;
import io.landfall.job.landing.commit.KnownFiles;
import java.io.IOException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** {@code match}: writes how the columns of a proposal fit those of a dataset, where the web page reads it. Without a proposal, it writes the headers of the dataset's own files against time. */
public final class MatchColumns implements Handler {
    private final JobContracts contracts;
    private final Hdfs hdfs;

    /** Takes its parts. */
    public MatchColumns(JobContracts contracts, Hdfs hdfs) {
        this.contracts = contracts;
        this.hdfs = hdfs;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        PinnedContracts pinned = new PinnedContracts(hdfs);
        DatasetContract target = pinned.of(order.required(Argument.DATASET), order.latestContract(contracts));
        if (order.find(Argument.PROPOSAL).isEmpty()) {
            HeaderTimeline timeline = new CollectHeaders(hdfs, target).write();
            return Answer.done(Message.of("edit.headers")
                    .with("headers", timeline.spellings().size()));
        }
        DatasetContract proposed = new ProposedContracts(hdfs)
                .required(order.required(Argument.PROPOSAL))
                .contract();
        int[] columnOfField = new ColumnNames(target)
                .match(proposed.columns().stream().map(Column::source).toList());
        Map<String, String> known = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] >= 0)
                .boxed()
                .collect(Collectors.toMap(
                        field -> proposed.columns().get(field).name(),
                        field -> target.columns().get(columnOfField[field]).name()));
        Optional<FileRef> newest = Commits.of(hdfs)
                .read(
                        target.dataset(),
                        state -> state.counting().stream()
                                .map(Version::stored)
                                .filter(stored -> stored.rows() > 0)
                                .max(Comparator.comparing(Version.Stored::sealedAt))
                                .map(Version.Stored::file));
        if (newest.isPresent()) {
            LedgerEntry entry = new KnownFiles(hdfs).entry(newest.get());
            hdfs.write(
                    Layout.sample(entry.file()),
                    Json.bytes(new ReadSample(hdfs).read(entry, pinned.of(target.dataset(), entry.contractSha256()))));
        }
        hdfs.write(
                Layout.matches(target.dataset(), target.sha256(), proposed.sha256()),
                Json.bytes(new ColumnMatches(known, newest)));
        return Answer.done(
                Message.of("edit.matched").with("known", known.size()).with("columns", columnOfField.length));
    }

    @Override
    public boolean isLong() {
        return true;
    }
}
