package io.landfall.bot.state.file;

import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.event.EventData;
import io.landfall.contract.layout.FileRef;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The generations of files, for what is sent to their senders. */
public final class FileVersions {
    private final Datasets datasets;

    public FileVersions(Datasets datasets) {
        this.datasets = datasets;
    }

    public static Optional<FileRef> subject(EventData data) {
        return FileState.subject(data);
    }

    /** The generations of a file, the one that stands for it first, then the newest, without those that only led to another one. */
    public List<FileView> of(Transaction transaction, String fileId) {
        return new FileStates()
                .generations(transaction, fileId).stream()
                        .filter(state -> !state.wentOn() && state.waitEnd().isEmpty())
                        .sorted(Comparator.comparing((FileState state) -> state.is(Verdict.Role.EARLIER))
                                .thenComparingInt(state -> -state.file().generation()))
                        .map(state -> FileView.of(state, datasets))
                        .toList();
    }
}
