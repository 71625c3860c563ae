package io.landfall.cli.combine;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Phrases;
import io.landfall.deployer.status.OpenQuestion;
import io.landfall.job.control.DirectAnswers;
import io.landfall.job.direct.DirectJob;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Files that only repeat rows of others, as a second download of one report does. One answer leaves all of them out. */
final class Repetitions {
    private Repetitions() {}

    /** The further questions about such files; none unless the first is one. */
    static List<OpenQuestion> like(OpenQuestion first, List<OpenQuestion> open, DirectJob job) throws IOException {
        if (Doubt.versionOf(first.id()).isEmpty()) {
            return List.of();
        }
        DatasetState state = History.read(job.store(), first.dataset()).state();
        return isOne(first, state)
                ? open.stream()
                        .filter(other -> !other.equals(first) && isOne(other, state))
                        .toList()
                : List.of();
    }

    /** Its rows are equal to those that count, so no row would change if it took their place. */
    private static boolean isOne(OpenQuestion open, DatasetState state) {
        return Doubt.versionOf(open.id())
                .flatMap(state::version)
                .flatMap(version -> version.decision().doubt())
                .filter(doubt -> doubt.topic() == Doubt.Topic.REPEATS
                        && !doubt.foreign()
                        && doubt.recommendation().equals(Optional.of(Doubt.Answer.REFUSE))
                        && doubt.options().stream()
                                .anyMatch(option -> option.answer() == Doubt.Answer.REPLACE
                                        && option.effect().equals(Effect.NONE)))
                .isPresent();
    }

    /** What the first question says about the others. */
    static Optional<String> inWords(List<OpenQuestion> others) {
        List<String> names = others.stream()
                .flatMap(open -> open.files().stream())
                .map(FileRef::name)
                .toList();
        return Optional.of(names)
                .filter(any -> !names.isEmpty())
                .map(all -> "If it is left out, so are the other files that only repeat rows: "
                        + Phrases.first(all, Summary.MAX_NAMES).english());
    }

    /** The job refuses the answer if an earlier one has changed its effect. The question then stays open, and is put by itself. */
    static void leaveOut(OpenQuestion open, DirectJob job) throws IOException, InterruptedException {
        DirectAnswers.answer(
                job,
                open.dataset(),
                open.question(),
                open.question().recommended().orElseThrow());
    }
}
