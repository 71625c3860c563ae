package io.landfall.contract.internal.sheet;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.store.ProposedContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Everything but the bytes of the file that a {@link SheetView} depends on.
 *
 * @param name the file's path below the folder of its dataset
 * @param contract the YAML of the dataset's contract; empty for a proposal, which is drafted from the file
 * @param proposal with what people have answered and changed so far
 * @param answers by the ids of their questions
 * @param pointings those that are not saved yet, in the order in which they were made
 * @param sheet the one to show; empty for the first that is read
 * @param from the first line to show, from 1
 * @param count how many lines to show, at most {@link #MAX_LINES}
 */
public record SheetRequest(
        String name,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String contract,
        Optional<ProposedContract> proposal,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> answers,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Pointing> pointings,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String sheet,
        long from,
        int count) {
    /** The most lines of one view. */
    public static final int MAX_LINES = 1000;

    /** Copies the collections, and keeps the window within its limits. */
    public SheetRequest {
        answers = Map.copyOf(answers);
        pointings = List.copyOf(pointings);
        from = Math.max(1, from);
        count = Math.max(1, Math.min(MAX_LINES, count));
    }
}
