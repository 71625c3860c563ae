package io.landfall.bot.chat.file;

import io.landfall.bot.notice.receipt.Receipt;
import io.landfall.bot.notice.receipt.ReceiptWriter;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.totals.FileTotals;
import io.landfall.bot.state.totals.KeptFileTotals;
import io.landfall.bot.text.Texts;
import io.landfall.contract.json.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Keeps period and totals for the messages of files. They are those of a receipt, and come when the rows are published. */
public final class FileFigures {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration SLOW_INTERVAL = Duration.ofMinutes(1);
    private static final Duration MAX_WAIT = Duration.ofDays(1);
    private static final int MAX_AT_ONCE = 50;

    /** Adding up more rows would delay the receipts, which use the same connection. */
    private static final long MAX_ROWS = 1_000_000;

    private final Database database;
    private final Datasets datasets;
    private final KeptFileTotals totals;
    private final ReceiptWriter receipts;
    private final Clock clock;

    public FileFigures(
            Database database, Datasets datasets, KeptFileTotals totals, ReceiptWriter receipts, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.totals = totals;
        this.receipts = receipts;
        this.clock = clock;
    }

    private record Lines(Map<String, List<Receipt.Line>> byLanguage) {}

    private record Due(FileState state, Instant askedAt) {}

    /** Of the rows that count now. If they are not known, returns none and asks for them. */
    List<Receipt.Line> of(Transaction transaction, FileState state, Texts texts) {
        String key = state.file().key();
        long rows = state.countingRows();
        transaction.update("delete from file_figures where file_key = ? and counting <> ?", key, rows);
        if (rows == 0 || rows > MAX_ROWS) {
            return List.of();
        }
        transaction.update(
                "insert into file_figures values (?, ?, ?, ?, ?) on conflict do nothing",
                key,
                state.file().dataset(),
                rows,
                clock.instant(),
                clock.instant());
        return transaction
                .first(
                        "select lines from file_figures where file_key = ? and lines is not null",
                        row -> Json.read(row.getString(1), Lines.class),
                        key)
                .map(lines -> lines.byLanguage().getOrDefault(texts.language(), List.of()))
                .orElse(List.of());
    }

    /** Shows the figures that have become known; returns when to look again. */
    public Duration showDue(FileNotifier notifier) {
        database.change(transaction -> transaction
                .query(
                        "select body, asked_at from file_figures join landed_file using (file_key) where due_at <= ? order by due_at limit ?",
                        row -> new Due(
                                FileStates.read(row),
                                Transaction.instant(row, "asked_at").orElseThrow()),
                        clock.instant(),
                        MAX_AT_ONCE)
                .forEach(due -> look(transaction, due, notifier)));
        return INTERVAL;
    }

    private void look(Transaction transaction, Due due, FileNotifier notifier) {
        FileView file = FileView.of(due.state(), datasets);
        Instant now = clock.instant();
        Optional<FileTotals> known = datasets.contract(file.file().dataset())
                .flatMap(contract -> Datasets.hasRuns(contract)
                        ? Optional.of(FileTotals.NONE)
                        : totals.of(contract, file.stored(), now))
                .filter(sums -> sums.equals(FileTotals.NONE)
                        || sums.rows() == due.state().countingRows());
        Optional<Lines> lines = known.map(sums -> new Lines(Texts.LANGUAGES.stream()
                .collect(Collectors.toMap(
                        language -> language, language -> receipts.figures(file, sums, Texts.in(language))))));
        Optional<Instant> next = Optional.of(
                        due.askedAt().plus(SLOW_INTERVAL).isAfter(now) ? now : now.plus(SLOW_INTERVAL))
                .filter(any -> known.isEmpty() && due.askedAt().plus(MAX_WAIT).isAfter(now));
        transaction.update(
                "update file_figures set lines = ?, due_at = ? where file_key = ?",
                lines.map(Json::text),
                next,
                file.file().key());
        if (known.isPresent()) {
            notifier.edit(transaction, due.state());
        }
    }
}
