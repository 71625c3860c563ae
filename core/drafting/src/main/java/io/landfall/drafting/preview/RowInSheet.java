package io.landfall.drafting.preview;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.internal.sheet.SheetRequest;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.drafting.worker.NoAnswerException;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.cell.FileRecord;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.storage.ReadRejects;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The work of a {@link RowRequest}. */
final class RowInSheet {
    private static final int LINES_AROUND = 100;

    private final Hdfs hdfs;
    private final RowRequest request;
    private final StoredFiles files;

    RowInSheet(Hdfs hdfs, RowRequest request) {
        this.hdfs = hdfs;
        this.request = request;
        this.files = new StoredFiles(hdfs);
    }

    RowRequest.Found find() throws IOException, NoAnswerException {
        Version version = version();
        LedgerEntry entry = files.entry(version.stored().file());
        if (!RowHistory.hasCopy(hdfs, entry)) {
            throw new NoAnswerException(Message.of("reprocess.no-copy").with("file", version.name()));
        }
        FileRecords records = FileRecords.of(hdfs, new PinnedContracts(hdfs), entry);
        List<FileRecord> around =
                records.at(LongStream.rangeClosed(request.row() - LINES_AROUND, request.row() + LINES_AROUND)
                        .boxed()
                        .collect(Collectors.toCollection(TreeSet::new)));
        FileRecord record = around.stream()
                .filter(each -> each.number() == request.row())
                .findFirst()
                .orElseThrow(RowInSheet::unknown);
        // SQL may leave columns out or mask them.
        boolean isHidden = !request.withOriginal() && records.contract().sql().isPresent();
        Optional<Message> rejected = entry.rows().quarantined() == 0
                ? Optional.empty()
                : Optional.ofNullable(ReadRejects.of(hdfs, entry).get(record.number()))
                        .map(RejectedRow::coded);
        Optional<Message> dropped = records.corrections().drops().stream()
                .filter(drop -> drop.rows().contains(record.number()))
                .map(drop -> Message.text(drop.reason() + " (" + drop.by() + ")"))
                .findFirst();
        RowView.State own = rejected.isPresent() ? RowView.State.REJECTED : RowView.State.COUNTS;
        RowView row = new RowView(
                entry.file(),
                record.number(),
                record.place(),
                dropped.isPresent()
                        ? RowView.State.LEFT_OUT
                        : files.read(request.dataset(), state -> standing(state, version))
                                .orElse(own),
                rejected.or(() -> dropped).orElse(Message.NONE),
                isHidden ? List.of() : RowHistory.cells(records, record),
                isHidden ? List.of() : new RowHistory(hdfs, files).of(version, records, record));
        Optional<SheetView.Window> original =
                request.withOriginal() ? original(entry, record.place()) : Optional.empty();
        return new RowRequest.Found(
                row, original.orElseGet(() -> asRead(row, isHidden ? List.of() : around)), original.isPresent());
    }

    /** A correction that had to be accepted is a version of its own, with the same rows. */
    private Version version() throws IOException, NoAnswerException {
        Optional<Version> named = files.read(request.dataset(), state -> state.version(request.version()));
        if (named.isEmpty()) {
            Optional<LedgerEntry> entry = files.find(new UnitRef(request.dataset(), request.version()).file());
            named = entry.isEmpty() ? Optional.empty() : files.versionOf(entry.get());
        }
        Version version =
                named.filter(found -> found.status() != Decision.Status.ERASED).orElseThrow(RowInSheet::unknown);
        return version.status() == Decision.Status.EDITED
                ? files.read(request.dataset(), state -> twin(state, version, Decision.Status.ACCEPTED))
                        .orElse(version)
                : version;
    }

    private static Optional<Version> twin(DatasetState state, Version version, Decision.Status status) {
        return state.versionsWith(version.stored().sha256()).stream()
                .filter(other -> other.status() == status && other.path().equals(version.path()))
                .findFirst();
    }

    private Optional<RowView.State> standing(DatasetState state, Version version) {
        return !state.counts(version) || state.ended(version.id()).contains(request.row())
                ? Optional.of(RowView.State.ENDED)
                : twin(state, version, Decision.Status.WAITING).map(any -> RowView.State.HELD);
    }

    private static NoAnswerException unknown() {
        return new NoAnswerException(Message.of("cell.no-such-row"));
    }

    /** Empty if the file has no grid, or is so large that the view omits the line. */
    private Optional<SheetView.Window> original(LedgerEntry entry, RowPlace place)
            throws IOException, NoAnswerException {
        SheetRequest sheet = new SheetRequest(
                entry.file().name(),
                new String(
                        new ContractStore(hdfs).document(request.dataset(), entry.contractSha256()),
                        StandardCharsets.UTF_8),
                Optional.empty(),
                Map.of(),
                List.of(),
                place.sheet(),
                place.line() - LINES_AROUND,
                2 * LINES_AROUND);
        SheetView view = new FileSheetRequest(entry.file(), Optional.empty(), sheet).carryOut(hdfs);
        boolean isOnlyTable = view.sheets().stream().filter(SheetView.Tab::read).count() == 1;
        return Optional.of(view.window())
                .filter(window -> isOnlyTable || window.sheet().equals(place.sheet()))
                .filter(window -> window.lines().stream().anyMatch(line -> line.number() == place.line()));
    }

    /** Of several rows in one line, as in JSON or a cross table, it has one. */
    private static SheetView.Window asRead(RowView row, List<FileRecord> around) {
        Map<Long, SheetView.Line> lines = new TreeMap<>();
        for (FileRecord record : around) {
            long line = record.place().line();
            if (record.place().sheet().equals(row.place().sheet())
                    && (line != row.place().line() || record.number() == row.number())) {
                List<String> cells = row.cells().stream()
                        .map(cell -> record.originalText(cell.column()))
                        .toList();
                lines.putIfAbsent(line, new SheetView.Line(line, SheetView.Role.DATA, cells, List.of(), 0, false));
            }
        }
        return new SheetView.Window(
                row.place().sheet(),
                "",
                "",
                row.cells().stream().map(RowView.Cell::title).toList(),
                List.copyOf(lines.values()),
                0,
                true);
    }
}
