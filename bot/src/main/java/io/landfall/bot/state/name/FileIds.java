package io.landfall.bot.state.name;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.layout.FileRef;
import java.util.List;
import java.util.Optional;

/** A file keeps the id of the Unicode spelling in which its name came first. */
public final class FileIds {
    private FileIds() {}

    /** The id of the file that has this name in any spelling; that of the name itself if there is none. */
    public static String of(Transaction transaction, String dataset, String name) {
        List<String> ids = FileRef.idsOf(dataset, name);
        return ids.stream()
                .filter(id -> ids.size() == 1
                        || transaction.exists(
                                "select 1 from landed_file where file_id = ? and stage not in ('WAITING', 'WAIT_ENDED')",
                                id))
                .findFirst()
                .orElse(ids.get(0));
    }

    /** As {@link #of}, but empty if no file has this name. */
    public static Optional<String> known(Transaction transaction, String dataset, String name) {
        return Optional.of(of(transaction, dataset, name))
                .filter(id -> transaction.exists("select 1 from landed_file where file_id = ?", id));
    }
}
