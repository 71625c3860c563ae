package io.landfall.contract.internal.policy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;

/**
 * What a doubt does under a contract: nothing, amber, or a question. A contract agrees to the questions of the release that
 * introduced its properties: {@code landfall.reading: ask} to those of 1.1, and {@code landfall.series} to those of 1.2 and later.
 * The code that finds a doubt only names its {@link DoubtKind}. {@code QuestionsArchitectureTest} lists the classes that apply this.
 */
public final class DoubtPolicy {
    private DoubtPolicy() {}

    /** What follows from a doubt. */
    public enum Effect {
        NOTHING,
        /** The rows count, with a warning. */
        AMBER,
        /** The file waits for an answer. */
        QUESTION
    }

    public static Effect effect(DatasetContract contract, DoubtKind kind) {
        boolean hasSeries = contract.series().isPresent();
        return switch (kind) {
            case READING, LOSS -> Effect.QUESTION;
            case CONTENT -> contract.readsStructure() ? Effect.QUESTION : Effect.AMBER;
            case THOUSANDS, UNREAD_FIELD -> contract.grows() ? Effect.QUESTION : Effect.NOTHING;
            case UNLABELLED_SUM ->
                !contract.evaluation().limits().isEmpty() && isOfRuns(contract) ? Effect.QUESTION : Effect.NOTHING;
            case CONFLICT -> {
                if (!contract.looksForConflicts()) {
                    yield Effect.NOTHING;
                }
                yield hasSeries ? Effect.QUESTION : Effect.AMBER;
            }
            case RESEMBLANCE -> hasSeries || contract.findsLayout() ? Effect.QUESTION : Effect.AMBER;
            case GROSS_DIFFERENCE -> hasSeries && !isOfRuns(contract) ? Effect.QUESTION : Effect.AMBER;
            case REMARK -> Effect.AMBER;
        };
    }

    /** For a file that has no contract yet: as under the contracts that drafts give. */
    public static Effect withoutContract(DoubtKind kind) {
        return switch (kind) {
            case UNLABELLED_SUM -> Effect.NOTHING;
            case REMARK -> Effect.AMBER;
            case READING, CONTENT, THOUSANDS, UNREAD_FIELD, CONFLICT, RESEMBLANCE, GROSS_DIFFERENCE, LOSS ->
                Effect.QUESTION;
        };
    }

    private static boolean isOfRuns(DatasetContract contract) {
        return Recording.of(contract).isPresent();
    }
}
