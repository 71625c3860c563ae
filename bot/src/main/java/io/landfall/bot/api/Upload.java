package io.landfall.bot.api;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.file.FileState;
import io.landfall.bot.state.file.Verdict;
import io.landfall.contract.internal.history.FileStatus;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A file that a token has put into the inbox.
 *
 * @param path below the dataset's folder
 * @param afterGeneration the last one of that path that had its result before
 */
record Upload(String id, String path, String sha256, boolean isData, int afterGeneration, Instant sentAt) {

    static Upload read(ResultSet row) throws SQLException {
        return new Upload(
                row.getString("upload_id"),
                row.getString("path"),
                row.getString("sha256"),
                row.getBoolean("is_data"),
                row.getInt("after_generation"),
                Transaction.instant(row, "sent_at").orElseThrow());
    }

    /**
     * Which generation of its path says what became of it. Bytes that were sent before may count as an earlier generation, but only
     * a later one shows that the job has seen them again.
     */
    Optional<FileState> result(List<FileState> generations) {
        List<FileState> own = generations.stream()
                .filter(state -> state.verdict().isPresent())
                .filter(state -> state.content().equals(sha256)
                        || (isLater(state)
                                && state.content().isEmpty()
                                && state.is(FileStatus.FAILED, FileStatus.WITHDRAWN)))
                .toList();
        if (own.stream().noneMatch(this::isLater)) {
            return Optional.empty();
        }
        return own.stream()
                .filter(state -> !state.wentOn())
                .max(Comparator.comparing((FileState state) -> state.is(Verdict.Role.CURRENT))
                        .thenComparingInt(state -> state.file().generation()));
    }

    /** The generation as which it waits in the inbox, such as for a companion. */
    Optional<FileState> waiting(List<FileState> generations) {
        return generations.stream()
                .filter(state -> isLater(state)
                        && state.waitsFor().isPresent()
                        && state.waitEnd().isEmpty())
                .findFirst();
    }

    /** Whether the job has taken other bytes that were saved under its name afterwards. */
    boolean isOverwritten(List<FileState> generations) {
        return generations.stream()
                .filter(state -> isLater(state)
                        && state.verdict().isPresent()
                        && !state.content().equals(sha256))
                .flatMap(state -> state.arrived().stream())
                .anyMatch(arrived -> arrived.modified().isAfter(sentAt));
    }

    private boolean isLater(FileState state) {
        return state.file().generation() > afterGeneration;
    }
}
