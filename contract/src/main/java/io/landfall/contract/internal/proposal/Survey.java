package io.landfall.contract.internal.proposal;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * The waiting files that a contract was drafted from. All names are external text.
 *
 * @param folder in the inbox; empty for files in the inbox itself
 * @param paths below the inbox, the oldest first
 * @param stamp changes with their sizes and times
 * @param unfit the files beside them that can't be read, and those that are no tables
 * @param otherKinds the titles of the folder's other kinds of tables
 * @param forecast empty until someone asks for it
 */
public record Survey(
        String folder,
        List<String> paths,
        String stamp,
        List<Remark> unfit,
        List<String> otherKinds,
        Optional<Forecast> forecast) {
    /** Copies the lists. */
    public Survey {
        paths = List.copyOf(paths);
        unfit = List.copyOf(unfit);
        otherKinds = List.copyOf(otherKinds);
    }

    /** About a file, by its path below the folder. */
    public record Remark(String name, Message text) {}

    public Survey with(Optional<Forecast> other) {
        return new Survey(folder, paths, stamp, unfit, otherKinds, other);
    }
}
