package io.landfall.drafting.worker;

import com.fasterxml.jackson.databind.JavaType;
import io.landfall.contract.json.Json;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Duration;

/**
 * Work for the {@link Worker}. A request is a public record; it and its answer travel as JSON. It may be killed at any time, so it
 * changes nothing that counts. A new kind needs no registration. The bot must be able to load it without Hadoop.
 *
 * @param <A> the answer
 */
public interface WorkerRequest<A> {
    @SuppressWarnings("unchecked") // it is the argument that the request declares for A
    default Class<A> answerType() {
        JavaType own = Json.mapper().constructType(getClass());
        return (Class<A>) own.findTypeParameters(WorkerRequest.class)[0].getRawClass();
    }

    /**
     * Does the work in the calling process.
     *
     * @throws NoAnswerException if the request is refused
     */
    A carryOut(Hdfs hdfs) throws IOException, NoAnswerException;

    /** A request that needs no HDFS, and so can be declared in the bot. */
    interface Local<A> extends WorkerRequest<A> {
        A carryOut() throws IOException, NoAnswerException;

        @Override
        default A carryOut(Hdfs hdfs) throws IOException, NoAnswerException {
            return carryOut();
        }
    }

    /** The worker is killed after this much processor time. */
    default Duration timeLimit() {
        return Duration.ofMinutes(2);
    }
}
