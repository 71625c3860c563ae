package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.TypedParameters;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.Claim;
import io.landfall.reading.landed.Inspection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds the parameters that people typed to those that a file came with, and lets it wait if it still lacks a required one. */
record CompleteParameters(Claim claim, DatasetContract contract) {

    /**
     * The companions with the typed values. A generation that keeps its layout, such as a correction, does not wait.
     *
     * @throws UnreadableFileException with the question, or if its answer refuses the file
     */
    LandCompanions.Kept of(FileRef file, Inspection inspection, LandCompanions.Kept kept)
            throws UnreadableFileException {
        Map<String, String> all = new HashMap<>(inspection.parameters());
        all.putAll(kept.parameters());
        all.putAll(TypedParameters.among(claim.ownAnswers(), all, contract));
        List<String> missing = ExpectedParameters.listedIn(contract).required(all);
        if (!missing.isEmpty() && !claim.keepsLayout() && !isAnswered(TypedParameters.WITHOUT)) {
            Question question = TypedParameters.question(file.fileId(), missing);
            throw isAnswered(Question.REFUSE)
                    ? new UnreadableFileException(
                            "refused",
                            Message.of("reading.answered")
                                    .with("question", question.text())
                                    .with("answer", Message.of("question.refuse")))
                    : new UnreadableFileException(question);
        }
        return new LandCompanions.Kept(kept.companions(), all);
    }

    /** The id of the question has the file's path in it, which a rename changes. */
    private boolean isAnswered(String choice) {
        return claim.ownAnswers().entrySet().stream()
                .anyMatch(answer -> TypedParameters.hasId(answer.getKey())
                        && answer.getValue().equals(choice));
    }
}
