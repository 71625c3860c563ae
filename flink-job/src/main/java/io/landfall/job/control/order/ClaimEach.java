package io.landfall.job.control.order;

import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.claim.ReprocessFile.NotPossibleException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Claims new generations of many files side by side. A file that can't have one does not hold up the others. */
public final class ClaimEach {
    private final ExecutorService workers;

    public ClaimEach(ExecutorService workers) {
        this.workers = workers;
    }

    /** Claims one file. */
    public interface Step<T> {
        Claim claim(T file) throws IOException, NotPossibleException, RefusedException;
    }

    /** The files that are on their way, and why the others are not. */
    public record Claimed(List<Claim> claims, List<Message> problems) {

        /** Says what was done, and what was not. */
        public Answer answer(Message done) {
            Message message = problems.isEmpty()
                    ? done
                    : Message.of("reprocess.partly")
                            .with("done", done)
                            .with("files", problems.size())
                            .with("reasons", Words.first(problems));
            return new Answer(
                    claims.isEmpty() && !problems.isEmpty() ? Outcome.REFUSED : Outcome.DONE,
                    message,
                    claims,
                    List.of());
        }
    }

    public <T> Claimed claim(String dataset, List<T> files, Step<T> step) throws IOException {
        List<Callable<Claim>> tasks = new ArrayList<>();
        files.forEach(file -> tasks.add(() -> step.claim(file)));
        List<Claim> claims = new ArrayList<>();
        List<Message> problems = new ArrayList<>();
        try {
            for (Future<Claim> task : workers.invokeAll(tasks)) {
                try {
                    claims.add(task.get());
                } catch (ExecutionException e) {
                    problems.add(problem(dataset, e));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the job ended while files of " + dataset + " were claimed", e);
        }
        return new Claimed(claims, problems);
    }

    private static Message problem(String dataset, ExecutionException e) throws IOException {
        if (e.getCause() instanceof NotPossibleException impossible) {
            return impossible.coded();
        }
        if (e.getCause() instanceof RefusedException refused) {
            return refused.coded();
        }
        if (e.getCause() instanceof RuntimeException defect) {
            throw defect; // it would be there at every try: the one who asked must know
        }
        throw new IOException("claiming files of " + dataset + " failed", e.getCause());
    }
}
