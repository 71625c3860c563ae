package io.landfall.contract.internal.proposal;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The waiting files that a contract was drafted from. All names are external text.
 *
 * @param folder in the inbox; empty for files in the inbox itself
 * @param paths below the inbox, the oldest first
 * @param stamp changes with their sizes and times
 * @param unfit the files beside them that can't be read, and those that are no tables
 * @param otherKinds the titles of the folder's other kinds of tables
 * @param forecast the bot adds it for the page; only 1.2 stored it
 * @param headers empty if all files have the same
 * @param matches what a person decided: normalised headers with equal values are one column, and those with different values are not
 * @param leftOver those of the paths that a deleted dataset has left in the folder
 */
public record Survey(
        String folder,
        List<String> paths,
        String stamp,
        List<Remark> unfit,
        List<String> otherKinds,
        Optional<Forecast> forecast,
        Optional<HeaderTimeline> headers,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> matches,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> leftOver) {
    private static final int MAX_NAMED = 5;

    public Survey {
        paths = List.copyOf(paths);
        unfit = List.copyOf(unfit);
        otherKinds = List.copyOf(otherKinds);
        matches = Map.copyOf(matches);
        leftOver = List.copyOf(leftOver);
    }

    /** About a file, by its path below the folder. */
    public record Remark(String name, Message text) {}

    /** What a person must know before the proposal is accepted. */
    public Optional<Message> warning() {
        if (leftOver.isEmpty()) {
            return Optional.empty();
        }
        Message files = Phrases.some(leftOver.stream().limit(MAX_NAMED).toList(), leftOver.size());
        return Optional.of(Message.of("deletion.left-over").with("files", files));
    }

    public Survey with(Optional<Forecast> other) {
        return new Survey(folder, paths, stamp, unfit, otherKinds, other, headers, matches, leftOver);
    }

    /** The same with other matches, which hold once the proposal is drafted again. */
    public Survey withMatches(Map<String, String> other) {
        return new Survey(folder, paths, stamp, unfit, otherKinds, forecast, headers, other, leftOver);
    }
}
