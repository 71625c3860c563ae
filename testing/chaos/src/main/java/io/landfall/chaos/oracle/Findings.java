package io.landfall.chaos.oracle;

import java.util.ArrayList;
import java.util.List;

/** What the oracle found. Every count is exact; of the explanations the first ones of each kind are kept. */
public final class Findings {
    private static final int EXPLAINED = 20;

    private final List<String> explanations = new ArrayList<>();
    private long lost;
    private long doubled;
    private long unsealed;
    private long deviations;
    private long good;
    private long bad;
    private long skipped;
    private int events;
    private int repeatedEvents;
    private int expectedEvents;

    public void lost(String what) {
        explain(lost++, what);
    }

    public void doubled(String what) {
        explain(doubled++, what);
    }

    public void unsealed(String what) {
        explain(unsealed++, what);
    }

    /** Anything else that is not as it must be. */
    public void deviation(String what) {
        explain(deviations++, what);
    }

    private void explain(long before, String what) {
        if (before < EXPLAINED) {
            explanations.add(what);
        } else if (before == EXPLAINED) {
            explanations.add("… and more of this kind");
        }
    }

    /** Adds the rows that one sealed file must have. */
    void expected(long goodRows, long badRows, long skippedRows) {
        good += goodRows;
        bad += badRows;
        skipped += skippedRows;
    }

    public void events(int published, int repeated, int expected) {
        events = published;
        repeatedEvents = repeated;
        expectedEvents = expected;
    }

    /** Rows that are neither stored nor in quarantine nor left out by rule. */
    public long lost() {
        return lost;
    }

    /** Rows that are there more than once, or that no file has. */
    public long doubled() {
        return doubled;
    }

    /** Files without a sealed entry. */
    public long unsealed() {
        return unsealed;
    }

    /** Whether all is as it must be. */
    public boolean isClean() {
        return lost + doubled + unsealed + deviations == 0;
    }

    public List<String> explanations() {
        return List.copyOf(explanations);
    }

    public long good() {
        return good;
    }

    public long bad() {
        return bad;
    }

    public long skipped() {
        return skipped;
    }

    public int events() {
        return events;
    }

    public int repeatedEvents() {
        return repeatedEvents;
    }

    public int expectedEvents() {
        return expectedEvents;
    }
}
