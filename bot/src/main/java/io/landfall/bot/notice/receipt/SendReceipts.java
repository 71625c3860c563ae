package io.landfall.bot.notice.receipt;

import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.control.WorkbookOrders;
import io.landfall.bot.state.contact.Contact;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.FileVersions;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.WorkbookRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sends a receipt whenever a file has an outcome that its sender does not know yet. Events only mark the file; the receipt is queued
 * in the transaction that notes its outcome, so neither a restart nor a replay repeats it.
 */
public final class SendReceipts implements EventReaction, WorkbookOrders.Recipient {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** A sender who answers or corrects on the page needs no message about each step. */
    private static final Duration QUIET = Duration.ofMinutes(2);

    /** After this time a receipt goes without its workbook. */
    private static final Duration WORKBOOK_TIMEOUT = Duration.ofMinutes(10);

    /** A workbook with more cells may be too large for a mail server. */
    private static final long MAX_WORKBOOK_CELLS = 500_000;

    private static final Set<EventType> OUTCOMES =
            Set.of(EventType.FILE_ARRIVED, EventType.FILE_VALIDATED, EventType.FILE_SEALED, EventType.FILE_FAILED);
    private static final Set<ShownState> REPORTED = Set.of(
            ShownState.STORED,
            ShownState.PARTLY,
            ShownState.EMPTY,
            ShownState.FAILED,
            ShownState.DUPLICATE,
            ShownState.LEFT_OUT,
            ShownState.ASKING,
            ShownState.WAITING);

    private final Database database;
    private final Datasets datasets;
    private final FileVersions files;
    private final ReceiptWriter receipts;
    private final SenderMessages messages;
    private final WorkbookOrders workbooks;
    private final Clock clock;

    public SendReceipts(
            Database database,
            Datasets datasets,
            ReceiptWriter receipts,
            SenderMessages messages,
            WorkbookOrders workbooks,
            Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.files = new FileVersions(datasets);
        this.receipts = receipts;
        this.messages = messages;
        this.workbooks = workbooks;
        this.clock = clock;
    }

    /** A row of the table {@code receipt}. */
    private record Pending(
            String fileId,
            String reported,
            String commandId,
            Instant askedAt,
            Optional<Boolean> written,
            String workbook) {}

    @Override
    public void takeWorkbook(Transaction transaction, String id, Optional<String> path, Message message) {
        transaction.update(
                "update receipt set written = ?, workbook = ? where command_id = ?",
                path.isPresent(),
                path.orElse(""),
                id);
    }

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (OUTCOMES.contains(event.type())) {
            FileVersions.subject(event.data())
                    .filter(file -> !Contacts.withReceipts(transaction, file.dataset(), event.time())
                            .isEmpty())
                    .ifPresent(file -> mark(transaction, file));
        }
    }

    /** An earlier generation counts as known, so that processing old files again sends nothing unless their outcome changes. */
    private void mark(Transaction transaction, FileRef file) {
        if (transaction.update("update receipt set due_at = ? where file_id = ?", clock.instant(), file.fileId())
                == 0) {
            String known = files.of(transaction, file.fileId()).stream()
                    .filter(version -> version.file().generation() < file.generation())
                    .findFirst()
                    .map(earlier -> digest(
                            earlier,
                            earlier.is(FileStatus.REPLACED)
                                    ? ShownState.counting(earlier.rows())
                                    : ReceiptWriter.outcome(earlier)))
                    .orElse("");
            transaction.update(
                    "insert into receipt (file_id, due_at, reported) values (?, ?, ?)",
                    file.fileId(),
                    clock.instant(),
                    known);
        }
    }

    /** Looks again at a file that an event has marked, since its state may follow the event. */
    public void changed(Transaction transaction, Optional<FileState> before, FileState now) {
        FileRef file = now.file();
        // Without an earlier state, the tables are being filled anew.
        if (now.returned().isPresent()
                && before.filter(old -> old.over() && old.returned().isEmpty()).isPresent()) {
            transaction.update(
                    "insert into unsent_return values (?, ?) on conflict do nothing", file.key(), file.dataset());
        }
        transaction.update("update receipt set due_at = ? where file_id = ?", clock.instant(), file.fileId());
    }

    private static String digest(FileView file) {
        return digest(file, ReceiptWriter.outcome(file));
    }

    private static String digest(FileView file, ShownState outcome) {
        return String.join(
                " ",
                file.content(),
                outcome.word()
                        + (ReceiptWriter.wrongCells(file).isEmpty() ? "" : ":wrong-cells")
                        + file.known()
                                .runVerdict()
                                .map(run -> ":" + run.verdict())
                                .orElse(""),
                file.rows().stored() + "/" + file.rows().quarantined(),
                file.known().sender().orElse(""));
    }

    /** Queues the receipts that are ready; returns when to look again. */
    public Duration sendDue() {
        database.change(this::sendReturns);
        List<String> due = database.inTransaction(transaction -> transaction.query(
                "select file_id from receipt where due_at <= ? order by due_at",
                row -> row.getString(1),
                clock.instant()));
        for (String fileId : due) {
            database.change(transaction -> {
                if (settle(transaction, pending(transaction, fileId))) {
                    transaction.update("update receipt set due_at = null where file_id = ?", fileId);
                }
            });
        }
        return due.isEmpty() ? IDLE : INTERVAL;
    }

    /** A person wrote the comment for this sender, so it goes also to one who gets no receipts. */
    private void sendReturns(Transaction transaction) {
        for (FileState state : transaction.query(
                "select body from unsent_return join landed_file using (file_key)", FileStates::read)) {
            if (datasets.contract(state.file().dataset()).isEmpty()) {
                continue; // it names the sender, and is read soon after the start
            }
            FileView file = FileView.of(state, datasets);
            Contact contact = Contacts.of(transaction, state.file().dataset(), file.sender());
            if (state.returned().isPresent() && messages.reach(contact)) {
                Texts texts = messages.texts(transaction, contact);
                Receipt receipt = receipts.of(file, texts);
                String html = ReceiptText.html(file, contact.sender(), receipt, texts);
                messages.put(transaction, contact, ReceiptText.subject(file, receipt), html, Optional.empty());
            }
            transaction.update(
                    "delete from unsent_return where file_key = ?", state.file().key());
        }
    }

    private static Pending pending(Transaction transaction, String fileId) {
        return transaction
                .first(
                        "select * from receipt where file_id = ?",
                        row -> new Pending(
                                fileId,
                                row.getString("reported"),
                                Transaction.text(row, "command_id").orElse(""),
                                Transaction.instant(row, "asked_at").orElse(Instant.EPOCH),
                                Optional.ofNullable(row.getObject("written", Boolean.class)),
                                Transaction.text(row, "workbook").orElse("")),
                        fileId)
                .orElseThrow();
    }

    /** Returns whether nothing is left to do until the file's next event. */
    private boolean settle(Transaction transaction, Pending pending) {
        Optional<FileView> newest = files.of(transaction, pending.fileId()).stream()
                .findFirst()
                .filter(file -> REPORTED.contains(ReceiptWriter.outcome(file))
                        && !digest(file).equals(pending.reported()));
        if (newest.isEmpty()) {
            return true;
        }
        FileView file = newest.get();
        String dataset = file.file().dataset();
        Optional<DatasetContract> contract = datasets.contract(dataset);
        if (contract.isEmpty()) {
            return datasets.named(dataset).isEmpty();
        }
        // A sealed file has its sender from the job.
        String sender = file.sender().isEmpty() && file.contract().isEmpty()
                ? contract.get().senders().ofPath(file.file().name()).orElse("")
                : file.sender();
        Instant happened = file.since().orElse(Instant.EPOCH);
        Contact contact = Contacts.of(transaction, dataset, sender);
        if (!messages.reach(contact)
                || file.known().returned().isPresent()
                || !Contacts.withReceipts(transaction, dataset, happened).contains(sender)) {
            remember(transaction, file);
            return true;
        }
        if (isInterim(file, pending) && happened.plus(QUIET).isAfter(clock.instant())) {
            transaction.update(
                    "update receipt set due_at = ? where file_id = ?", happened.plus(QUIET), pending.fileId());
            return false;
        }
        return send(transaction, pending, file, contract.get(), contact);
    }

    private static boolean isInterim(FileView file, Pending pending) {
        return ReceiptWriter.outcome(file).is(ShownState.ASKING, ShownState.WAITING)
                || (file.rows().quarantined() > 0 && pending.reported().startsWith(file.content() + " "));
    }

    private boolean send(
            Transaction transaction, Pending pending, FileView file, DatasetContract contract, Contact contact) {
        Texts texts = messages.texts(transaction, contact);
        Receipt receipt = receipts.of(file, texts);
        boolean needsWorkbook =
                (file.hasTooManyRejects() || (file.counts() && file.rows().quarantined() > 0))
                        && file.rows().quarantined() * contract.columns().size() <= MAX_WORKBOOK_CELLS;
        Optional<Boolean> hasWorkbook =
                needsWorkbook ? workbook(transaction, pending, file.file(), texts) : Optional.of(false);
        if (!receipt.isComplete() || hasWorkbook.isEmpty()) {
            return false;
        }
        Content.Table table = new Content.Table(
                CorrectionName.of(contract.dataset(), ".xlsx"), pending.workbook(), texts.get("receipt.workbook"));
        String html = ReceiptText.html(file, contact.sender(), receipt, texts);
        String remedy = !hasWorkbook.get()
                        && !file.is(FileStatus.LEFT_OUT)
                        && file.rows().quarantined() > 0
                ? "\n\n" + texts.get("receipt.no-workbook")
                : "";
        messages.put(
                transaction,
                contact,
                ReceiptText.subject(file, receipt),
                html + remedy,
                Optional.of(table).filter(any -> hasWorkbook.get()));
        remember(transaction, file);
        return true;
    }

    private static void remember(Transaction transaction, FileView file) {
        transaction.update(
                "update receipt set reported = ? where file_id = ?",
                digest(file),
                file.file().fileId());
    }

    /** Whether the worker has written the rejected rows; empty while that is open. The first call asks for them. */
    private Optional<Boolean> workbook(Transaction transaction, Pending pending, FileRef file, Texts texts) {
        String id = "receipt-" + file.key();
        Instant now = clock.instant();
        if (pending.commandId().equals(id)) {
            return pending.written()
                    .or(() -> Optional.of(false)
                            .filter(any ->
                                    pending.askedAt().plus(WORKBOOK_TIMEOUT).isBefore(now)));
        }
        workbooks.add(
                transaction,
                id,
                new WorkbookRequest(
                        file.dataset(), file.fileId(), Optional.of((long) file.generation()), texts.language()));
        transaction.update(
                "update receipt set command_id = ?, asked_at = ?, written = null where file_id = ?",
                id,
                now,
                file.fileId());
        return Optional.empty();
    }
}
