package io.landfall.bot.state.file;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.command.Argument;
import io.landfall.contract.internal.columns.LineChanges;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.reading.Question;
import io.landfall.contract.sender.Sender;
import java.util.List;
import java.util.Optional;

/** The files of one sender, and no others: those whose newest generation names them, and those in their folder that name no one. */
public final class SenderFiles {
    private static final String OWN = """
        select body from landed_file file where dataset = ? and newest
            and (sender = any(?) or (sender is null and split_part(name, '/', 1) = any(?) and strpos(name, '/') > 0 and true = all (
              select sender = any(?) from landed_file where file_id = file.file_id and sender is not null order by listed_at desc, seq desc limit 1)))
        """;

    private final Datasets datasets;
    private final String dataset;
    private final Sender sender;

    /**
     * The newest generation of a file.
     *
     * @param question what it waits with, if its sender may see and answer that
     */
    public record OwnFile(FileView view, Optional<ShownQuestion> question) {}

    public SenderFiles(Datasets datasets, String dataset, Sender sender) {
        this.datasets = datasets;
        this.dataset = dataset;
        this.sender = sender;
    }

    /** The one that changed last is first. */
    public List<FileView> newest(Transaction transaction, int max) {
        return query(transaction, FileLists.ORDER + " limit ?", max).stream()
                .map(state -> FileView.of(state, datasets))
                .toList();
    }

    /** The returned versions for whose days the sender has sent nothing since. Without days, any later file will do. */
    public List<FileView> returned(Transaction transaction, int max) {
        List<FileState> returned = inStage(transaction, "LEFT_OUT", max).stream()
                .filter(state -> state.returned().isPresent())
                .toList();
        List<FileState> counting = returned.isEmpty() ? List.of() : inStage(transaction, "SEALED", max);
        return returned.stream()
                .filter(state -> counting.stream().noneMatch(other -> makesUpFor(other, state)))
                .map(state -> FileView.of(state, datasets))
                .toList();
    }

    private List<FileState> inStage(Transaction transaction, String stage, int max) {
        return transaction.query(
                "select body from landed_file where dataset = ? and stage = ? and sender = any(?)" + FileLists.ORDER
                        + " limit ?",
                FileStates::read,
                dataset,
                stage,
                sender.allNames().toArray(String[]::new),
                max);
    }

    private static boolean makesUpFor(FileState later, FileState returned) {
        Optional<Span> days =
                returned.kept().flatMap(kept -> kept.version().facts().span());
        return later.since()
                        .filter(returned.returned().orElseThrow().at()::isBefore)
                        .isPresent()
                && later.kept()
                        .flatMap(kept -> kept.version().facts().span())
                        .flatMap(span -> days.map(old -> !old.last().isBefore(span.first())
                                && !old.first().isAfter(span.last())))
                        .orElse(true);
    }

    /** Empty alike for a file that does not exist and for that of another sender. */
    public Optional<OwnFile> find(Transaction transaction, String fileId) {
        return state(transaction, fileId)
                .map(state -> new OwnFile(
                        FileView.of(state, datasets),
                        ShownQuestion.of(state)
                                .filter(asked -> state.doubt()
                                        .map(doubt -> isForSender(state, doubt))
                                        .orElseGet(() -> isForSender(transaction, asked.question())))));
    }

    /** Only a doubt that holds a file back, and in which every row is known to be theirs. */
    private boolean isForSender(FileState state, Doubt doubt) {
        return state.is(FileStatus.WAITS)
                && !doubt.foreign()
                && state.kept()
                        .filter(kept -> kept.version().sender().equals(sender.id()))
                        .isPresent()
                && doubt.options().stream()
                        .flatMap(option -> option.effect().slices().stream())
                        .allMatch(slice -> slice.sender().equals(sender.id()));
    }

    /** What a column of the dataset means, which lines its form has, and whatever involves files of others, is the owner's to decide. */
    private boolean isForSender(Transaction transaction, Question question) {
        return switch (question.kind()) {
            case HEADER -> !question.subject().equals(Question.PARAMETERS);
            case CHARSET, UNNAMED_FIELD, DECIMAL, DATE_ORDER, TOTAL, LIST, UNSEEN_ROWS, SHEET -> true;
            case SECOND_TABLE -> !LineChanges.areAddedBy(question);
            case COLUMN, UNIT, PERCENT, UNUSUAL, FOREIGN_ROWS -> false;
            case SAME_ROWS -> state(transaction, question.scope()).isPresent();
            case REPLACES ->
                Replacing.other(question.id())
                        .flatMap(other -> state(transaction, other.fileId())
                                .filter(state -> state.landed().stream()
                                        .allMatch(landed -> landed.sha256().equals(other.sha256()))))
                        .isPresent();
        };
    }

    private Optional<FileState> state(Transaction transaction, String fileId) {
        return Argument.FILE_ID.accepts(fileId)
                ? query(transaction, "and file_id = ?", fileId).stream().findFirst()
                : Optional.empty();
    }

    private List<FileState> query(Transaction transaction, String rest, Object argument) {
        String[] names = sender.allNames().toArray(String[]::new);
        return transaction.query(
                OWN + rest, FileStates::read, dataset, names, sender.folders().toArray(String[]::new), names, argument);
    }
}
