package io.landfall.drafting.preview;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.TableSample;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ColumnMatches;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.row.CellKind;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.storage.ReadSample;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes how the columns of a proposal fit those of a dataset, where the web page reads it. Without a proposal, it writes the headers of the dataset's own files against time. */
public record MatchRequest(String dataset, Optional<ProposedContract> other) implements WorkerRequest<Message> {
    @Override
    public Message carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
        StoredFiles files = new StoredFiles(hdfs);
        DatasetContract target = files.contract(dataset);
        if (other.isEmpty()) {
            HeaderTimeline timeline = new CollectHeaders(hdfs, target).write();
            return Message.of("edit.headers")
                    .with("headers", timeline.spellings().size());
        }
        ProposedContract proposal = other.get();
        DatasetContract proposed = proposal.contract();
        int[] columnOfField = new ColumnNames(target)
                .match(proposed.columns().stream().map(Column::source).toList());
        Map<String, String> known = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] >= 0)
                .boxed()
                .collect(Collectors.toMap(
                        field -> proposed.columns().get(field).name(),
                        field -> target.columns().get(columnOfField[field]).name()));
        Optional<FileRef> newest = files.read(
                dataset,
                state -> state.counting().stream()
                        .map(Version::stored)
                        .filter(stored -> stored.rows() > 0)
                        .max(Comparator.comparing(Version.Stored::sealedAt))
                        .map(Version.Stored::file));
        TableSample sample = new TableSample(List.of(), List.of(), 0);
        if (newest.isPresent()) {
            LedgerEntry entry = files.entry(newest.get());
            sample = new ReadSample(hdfs).read(entry, new PinnedContracts(hdfs).of(dataset, entry.contractSha256()));
            hdfs.write(Layout.sample(entry.file()), Json.bytes(sample));
        }
        hdfs.write(
                Layout.matches(dataset, target.sha256(), proposed.sha256()),
                Json.bytes(new ColumnMatches(known, newest, likely(proposal, target, sample, known))));
        return Message.of("edit.matched").with("known", known.size()).with("columns", columnOfField.length);
    }

    /** The likely renames among the columns that are not known. */
    private static Map<String, String> likely(
            ProposedContract proposal, DatasetContract target, TableSample stored, Map<String, String> known) {
        DatasetContract proposed = proposal.contract();
        List<Column> before = target.columns().stream()
                .filter(column -> target.reading().hasField(column) && !known.containsValue(column.name()))
                .toList();
        List<Column> after = proposed.columns().stream()
                .filter(column -> proposed.reading().hasField(column) && !known.containsKey(column.name()))
                .toList();
        List<Integer> continued = HeaderHistory.continued(fields(before, stored), fields(after, proposal.sample()));
        return IntStream.range(0, after.size())
                .filter(field -> continued.get(field) >= 0)
                .boxed()
                .collect(Collectors.toMap(
                        field -> after.get(field).name(),
                        field -> before.get(continued.get(field)).name()));
    }

    private static List<HeaderHistory.Field> fields(List<Column> columns, TableSample sample) {
        List<String> names =
                sample.columns().stream().map(TableSample.Column::name).toList();
        return columns.stream()
                .map(column -> {
                    int index = names.indexOf(column.name());
                    return new HeaderHistory.Field(
                            column.source(),
                            CellKind.of(column.type()),
                            index < 0
                                    ? List.of()
                                    : sample.rows().stream()
                                            .map(row -> row.get(index))
                                            .toList());
                })
                .toList();
    }
}
