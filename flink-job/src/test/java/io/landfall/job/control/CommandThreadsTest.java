package io.landfall.job.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.command.Verb;
import io.landfall.job.blocking.BlockingWork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandThreadsTest {
    @ParameterizedTest
    @CsvSource({"VERIFY, TRY MATCH REJECTS SAMPLE ANSWER EDIT LAND", "TRY, VERIFY ANSWER EDIT LAND"})
    void endlessCommandsOfOneKindDelayNoOthers(Verb endless, String others) throws Exception {
        BlockingWork work = new BlockingWork();
        try {
            CommandThreads threads = new CommandThreads(work);
            List<Future<Boolean>> blocked = Stream.generate(() ->
                            threads.of(endless, true).submit(() -> new CountDownLatch(1).await(1, TimeUnit.HOURS)))
                    .limit(10)
                    .toList();

            for (String other : others.split(" ", -1)) {
                assertThat(threads.of(Verb.valueOf(other), true).submit(() -> other))
                        .as(other)
                        .succeedsWithin(Duration.ofMinutes(1));
            }
            assertThat(blocked).noneMatch(Future::isDone);
        } finally {
            work.close();
        }
    }
}
