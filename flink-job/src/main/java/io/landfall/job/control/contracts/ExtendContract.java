package io.landfall.job.control.contracts;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.FileHints;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.files.ReprocessFiles;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.ClaimEach;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.landing.CommandLog;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.reading.header.ColumnNames;
import io.landfall.reading.header.ColumnPresence;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code extend}: adds the new columns of a file to its contract, or has them left out without a remark. Then the files that have
 * them are processed again.
 */
public final class ExtendContract implements Handler {
    private static final String DECIDED = "columns";

    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final CommandLog commands;
    private final ContractChanges changes;
    private final ReprocessFiles reprocess;

    /** Kept for a replay, by when the files no longer have new columns. Release 1.1 named files instead of sources. */
    private record Decided(
            List<String> headers,
            List<String> files,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<FileRef> sources) {}

    public ExtendContract(JobContracts contracts, Hdfs hdfs, ClaimEach each, Clock clock) {
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.commands = new CommandLog(hdfs);
        this.changes = new ContractChanges(contracts, hdfs, clock);
        this.reprocess = new ReprocessFiles(contracts, hdfs, commands, each);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Decided decided = commands.once(order.id(), DECIDED, Decided.class, () -> decide(order));
        return reprocess
                .claim(order, decided.sources(), decided.files())
                .answer(
                        order.isOn(Argument.LEAVE_OUT)
                                ? Message.of("edit.left-out").with("columns", decided.headers())
                                : Message.of("edit.kept").with("columns", decided.headers()));
    }

    private Decided decide(Order order) throws IOException, RefusedException {
        String dataset = order.dataset(contracts);
        KnownFiles files = new KnownFiles(hdfs);
        LedgerEntry entry = files
                .sources(
                        dataset,
                        order.find(Argument.FILE_ID),
                        version -> true,
                        source -> !unknown(source).isEmpty())
                .stream()
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new RefusedException(Message.of("edit.no-new-columns")));
        List<String> headers = unknown(entry);
        Attributes now = new Attributes(changes.document(order));
        ColumnNames declared = new ColumnNames(now.contract());
        List<Column> drafted = drafted(entry);
        List<Column> added = headers.stream()
                .map(header -> drafted.stream()
                        .filter(column ->
                                ColumnPresence.called(column.source(), 0).equals(ColumnPresence.called(header, 0)))
                        .findFirst()
                        .orElse(Column.of(header, header, new ColumnType.Text())))
                .filter(column -> declared.count(List.of(column.source())) == 0)
                .toList();
        changes.save(
                order,
                now,
                order.isOn(Argument.LEAVE_OUT)
                        ? List.of(now.adding(
                                "",
                                Attribute.IGNORED_COLUMNS,
                                added.stream().map(Column::source).toList()))
                        : CleanNames.named(
                                added.stream()
                                        .flatMap(column -> Edit.adding(column).stream())
                                        .toList(),
                                now.contract()));
        return new Decided(
                headers,
                List.of(),
                files
                        .sources(
                                dataset,
                                Optional.empty(),
                                version -> true,
                                other -> !Collections.disjoint(unknown(other), headers))
                        .stream()
                        .map(LedgerEntry::file)
                        .toList());
    }

    private static List<String> unknown(LedgerEntry entry) {
        return FileHints.unknownColumns(
                Stream.concat(entry.codedNotes().stream(), entry.failure().map(LedgerEntry.Failure::coded).stream())
                        .toList());
    }

    /** The file's columns with the types that a draft gives them. */
    private List<Column> drafted(LedgerEntry entry) throws IOException, RefusedException {
        RawCopy raw = entry.raw()
                .orElseThrow(() -> new RefusedException(Message.of("reprocess.no-copy")
                        .with("file", entry.file().name())));
        SourceFile file =
                new SourceFile(entry.file().name(), hdfs.original(raw, entry.bytes()), entry.modified(), Map.of(), "");
        try {
            return ContractDraft.of(
                            List.of(file),
                            entry.file().dataset(),
                            CsvDialect.FIND_CHARSET,
                            new ChosenAnswers(List.of(), Map.of()))
                    .contract()
                    .columns();
        } catch (UnreadableFileException e) {
            return List.of(); // Only its contract can read it. The new columns become text, which holds every value.
        }
    }
}
