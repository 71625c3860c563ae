package io.landfall.contract.internal.columns;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.layout.Layout;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;

/**
 * The spellings of a dataset's headers against time, as the job writes them for the web page.
 *
 * @param periods the oldest first
 * @param question the id of an open question about changed columns; empty if there is none
 * @param choice its recommended choice, as a command names it
 * @param basis names the state of history and contract that it shows
 */
public record HeaderTimeline(
        List<Period> periods, List<Spelling> spellings, String question, String choice, String basis) {
    public HeaderTimeline {
        periods = List.copyOf(periods);
        spellings = List.copyOf(spellings);
    }

    /**
     * Days in a row whose files have the same headers. No day is in two periods.
     *
     * @param waiting how many of them wait with a question about their columns
     */
    public record Period(LocalDate first, LocalDate last, int waiting) {}

    /**
     * One header.
     *
     * @param column as in {@link ColumnChoices.Header}: what it is, or what is proposed if it is open
     * @param open whether a person can choose what it is
     * @param periods the indexes of those that have it
     * @param layouts the numbers of the sets of headers that have it; a period may have several, as of different senders
     * @param values a few, as written
     */
    public record Spelling(
            String header,
            String column,
            boolean open,
            List<Integer> periods,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Integer> layouts,
            List<String> values) {
        /** Whether some file has both headers. */
        public boolean meets(Spelling other) {
            return !Collections.disjoint(layouts, other.layouts);
        }
    }

    public static String path(String dataset) {
        return Layout.SHOWN + "/" + dataset + "/headers.json";
    }
}
