package io.landfall.job.control;

import io.landfall.contract.command.Verb;
import io.landfall.job.blocking.BlockingWork;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/** The threads of commands. Proofs, previews, other long commands and short ones never wait for each other. */
final class CommandThreads {
    private static final int LONG_AT_ONCE = 2;
    private static final Set<Verb> PREVIEWS = Set.of(Verb.TRY, Verb.MATCH, Verb.CHECK, Verb.REJECTS, Verb.SAMPLE);

    private final ExecutorService proofs;
    private final ExecutorService previews;
    private final ExecutorService longOnes;
    private final ExecutorService shortOnes;

    CommandThreads(BlockingWork work) {
        proofs = work.threads(LONG_AT_ONCE);
        previews = work.threads(LONG_AT_ONCE);
        longOnes = work.threads(LONG_AT_ONCE);
        shortOnes = work.threads(1);
    }

    ExecutorService of(Verb verb, boolean isLong) {
        if (verb == Verb.VERIFY) {
            return proofs;
        }
        if (PREVIEWS.contains(verb)) {
            return previews;
        }
        return isLong ? longOnes : shortOnes;
    }
}
