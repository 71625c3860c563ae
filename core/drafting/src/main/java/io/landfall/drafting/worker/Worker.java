package io.landfall.drafting.worker;

/** Reads files for people who look at them. Safe for several threads. */
public interface Worker {
    /**
     * Waits for the answer to a request.
     *
     * @throws NoAnswerException if it was refused, exceeded a limit, or failed
     */
    <A> A ask(WorkerRequest<A> request) throws NoAnswerException, InterruptedException;
}
