package io.landfall.contract.internal.policy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Mode;
import io.landfall.contract.internal.recording.Recording;

/**
 * What a doubt does under a contract: nothing, amber, or a question. A contract agrees to the questions of the release that
 * introduced its properties: {@code landfall.reading: ask} to those of 1.1, and {@code landfall.series} to those of 1.2 and later.
 * No other class derives behaviour from the mode.
 */
public final class DoubtPolicy {
    /** That of the contracts that drafts give, and of a file without a contract. */
    public static final DoubtPolicy OF_DRAFTS = new DoubtPolicy(Mode.ASK, true, false, false, false);

    private final Mode mode;
    private final boolean hasSeries;
    private final boolean hasGroups;
    private final boolean isOfRuns;
    private final boolean neverWaits;

    /** What follows from a doubt. */
    public enum Effect {
        NOTHING,
        /** The rows count, with a warning. */
        AMBER,
        /** The file waits for an answer. */
        QUESTION
    }

    private DoubtPolicy(Mode mode, boolean hasSeries, boolean hasGroups, boolean isOfRuns, boolean neverWaits) {
        this.mode = mode;
        this.hasSeries = hasSeries;
        this.hasGroups = hasGroups;
        this.isOfRuns = isOfRuns;
        this.neverWaits = neverWaits;
    }

    public static DoubtPolicy of(DatasetContract contract) {
        return new DoubtPolicy(
                contract.reading().mode(),
                contract.series().isPresent(),
                !contract.reading().fromGroup().isEmpty(),
                !contract.evaluation().limits().isEmpty()
                        && Recording.of(contract).isPresent(),
                false);
    }

    /** The policy for a file that can be read as it is declared. Release 1.0 sealed it, so it waits only if the contract asks. */
    public DoubtPolicy forDeclaredFile() {
        return new DoubtPolicy(mode, hasSeries, hasGroups, isOfRuns, !findsLayout());
    }

    /** Whether the file is one that release 1.0 sealed: it keeps its declared reading, and each question about that is only amber. */
    public boolean neverWaits() {
        return neverWaits;
    }

    /** Whether a sum without a label is always a doubt. In a run with limits, it may be the reading that breaks one. */
    public boolean doubtsUnlabelledSums() {
        return isOfRuns;
    }

    /** Whether only what is declared is read, so that reading raises no doubt. */
    public boolean isStrict() {
        return mode == Mode.STRICT;
    }

    /** Whether the declaration wins wherever it can read a file, and a layout is searched for the other files. */
    public boolean prefersDeclared() {
        return mode == Mode.COMPATIBLE;
    }

    /** Whether each file shows its own layout and spellings, and the declaration is only the first candidate. */
    public boolean findsLayout() {
        return mode == Mode.ASK;
    }

    /** Whether the columns, types and senders of the contract follow its files. */
    public boolean grows() {
        return hasSeries && findsLayout();
    }

    /** Whether a doubt about content that can be read, such as a line that may be a sum, is a question and not amber. */
    public boolean asksAboutContent() {
        return grows() || hasGroups;
    }

    /** Whether a file waits if it conflicts with the stored ones, or differs grossly from them. */
    public boolean asksAboutOtherFiles() {
        return hasSeries;
    }

    /** Whether stored files are read again without a command when the contract changes. */
    public boolean rereadsStoredFiles() {
        return hasSeries;
    }

    /** For a conflict with another file that release 1.1 did not notice. */
    public Effect ofConflict() {
        if (asksAboutOtherFiles()) {
            return Effect.QUESTION;
        }
        return isStrict() ? Effect.NOTHING : Effect.AMBER;
    }

    /** For a file that is mostly another one, which release 1.1 noticed too. */
    public Effect ofResemblance() {
        return asksAboutOtherFiles() || findsLayout() ? Effect.QUESTION : Effect.AMBER;
    }
}
