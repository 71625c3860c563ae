package io.landfall.drafting.preview;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.column.WrittenOffsets;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.worker.WorkerRequest;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.history.comparison.MovedMonths;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Whether the offsets in a dataset's files put rows into other months than its zone does. Stored rows have no offsets, so it samples
 * raw copies. A zone with a name, also {@code UTC} or {@code UTC+03:00}, is a decision and gets no notice.
 *
 * @param sha256 of the contract in force
 */
public record ZoneRequest(String dataset, String sha256) implements WorkerRequest<ZoneRequest.Found> {
    /** Evenly spread over time. */
    private static final int MAX_FILES = 30;

    /** The answer. */
    public record Found(Optional<Notice> notice) {}

    /**
     * One for the whole dataset.
     *
     * @param change sets the zone of the files; empty if they have several
     * @param keep names the present zone, which ends the notice
     */
    public record Notice(Message text, Optional<Edit> change, Edit keep) {}

    /** The request for a contract; empty if it can't have a notice. Reads nothing. */
    public static Optional<ZoneRequest> of(DatasetContract contract) {
        return column(contract).map(any -> new ZoneRequest(contract.dataset(), contract.sha256()));
    }

    /** The column that dates rows, if its format has an offset, and its zone is fixed. */
    private static Optional<Column> column(DatasetContract contract) {
        TotalRules rules = TotalRules.of(contract);
        return contract.columns().stream()
                .filter(column -> rules.time().equals(Optional.of(column.name()))
                        && rules.zone().getRules().isFixedOffset()
                        && ColumnValueFormatter.format(column.type())
                                .replaceAll("'[^']*'|epoch-\\w+", "")
                                .matches(".*[XxZO].*"))
                .findFirst();
    }

    @Override
    public Found carryOut(Hdfs hdfs) throws IOException {
        byte[] document = new ContractStore(hdfs).document(dataset, sha256);
        Attributes values = new Attributes(document);
        DatasetContract contract = values.contract();
        Column column = column(contract).orElseThrow();
        String declared = values.of(column.name(), Attribute.ZONE).text();
        if (!declared.matches("([-+].*)?")) {
            return new Found(Optional.empty());
        }
        History history = History.read(hdfs, dataset);
        WrittenOffsets offsets = WrittenOffsets.of(files(hdfs, history), contract, column);
        ZoneId present = TotalRules.of(contract).zone();
        if (offsets.fits(present)) {
            return new Found(Optional.empty());
        }
        Message text = Message.of("zone.differs")
                .with("column", column.title())
                .with("offsets", offsets.all().stream().map(ZoneNames::shown).toList())
                .with("zone", ZoneNames.shown(present));
        Edit keep = Edit.of(column.name(), Attribute.ZONE, ZoneNames.shown(present));
        ZoneId written = offsets.zone().orElseThrow();
        if (!offsets.fits(written) && (!declared.isEmpty() || written.equals(ZoneOffset.UTC))) {
            return new Found(Optional.of(
                    new Notice(Message.of("zone.several").with("difference", text), Optional.empty(), keep)));
        }
        Edit change = Edit.of(column.name(), Attribute.ZONE, written.equals(ZoneOffset.UTC) ? "UTC" : written.getId());
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(List.of(change), editor);
        return new Found(MovedMonths.between(hdfs, history.state(), contract, editor.contract())
                .map(effect -> new Notice(
                        Message.of("zone.notice").with("difference", text).with("effect", effect),
                        Optional.of(change),
                        keep)));
    }

    private static List<SourceFile> files(Hdfs hdfs, History history) throws IOException {
        List<Version> all = history.state().counting().stream()
                .sorted(Comparator.comparing((Version version) ->
                                version.facts().span().map(Span::first).orElse(LocalDateTime.MIN))
                        .thenComparing(Version::name))
                .toList();
        int count = Math.min(MAX_FILES, all.size());
        List<Version> some = IntStream.range(0, count)
                .mapToObj(n -> all.get((int) ((long) n * (all.size() - 1) / Math.max(1, count - 1))))
                .toList();
        List<SourceFile> files = new ArrayList<>();
        for (LedgerEntry entry : history.entries(some).values()) {
            if (entry.raw().isPresent() && hdfs.exists(entry.raw().get().path())) {
                files.add(new SourceFile(
                        entry.file().name(),
                        hdfs.original(entry.raw().get(), entry.bytes()),
                        entry.modified(),
                        entry.parameters(),
                        hdfs.root()));
            }
        }
        return files;
    }
}
