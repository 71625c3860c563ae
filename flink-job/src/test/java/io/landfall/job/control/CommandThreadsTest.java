package io.landfall.job.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.command.Verb;
import io.landfall.job.blocking.BlockingWork;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.typeutils.base.StringSerializer;
import org.apache.flink.streaming.api.datastream.AsyncDataStream;
import org.apache.flink.streaming.api.functions.async.ResultFuture;
import org.apache.flink.streaming.api.functions.async.RichAsyncFunction;
import org.apache.flink.streaming.api.operators.async.AsyncWaitOperatorFactory;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandThreadsTest {
    /** Some commands never end. The others return their verb. */
    @SuppressWarnings("NullAway.Init") // open() fills the transient fields
    private static final class Commands extends RichAsyncFunction<String, String> {
        private static final long serialVersionUID = 1L;

        private final String endless;
        private transient BlockingWork work;
        private transient CommandThreads threads;

        Commands(String... endless) {
            this.endless = String.join(" ", endless);
        }

        @Override
        public void open(OpenContext context) {
            work = new BlockingWork();
            threads = new CommandThreads(work);
        }

        @Override
        public void asyncInvoke(String verb, ResultFuture<String> result) {
            String[] words = verb.split(":", -1);
            Map<String, String> arguments = words.length == 1 ? Map.of() : Map.of("dataset", words[1], words[2], "x");
            threads.run(
                    Verb.valueOf(words[0]),
                    arguments,
                    () -> {
                        new CountDownLatch(endless.contains(verb) ? 1 : 0).await();
                        return verb;
                    },
                    () -> "busy",
                    result);
        }

        @Override
        public void close() throws InterruptedException {
            work.close();
        }
    }

    @ParameterizedTest
    @Timeout(120)
    @CsvSource({
        "VERIFY, TRY MATCH REJECTS SAMPLE ANSWER EDIT LAND PAUSE",
        "TRY, VERIFY",
        "TRY VERIFY, ANSWER LAND PAUSE"
    })
    void moreEndlessCommandsThanTheOperatorHoldsDelayNoOthers(String endless, String others) throws Exception {
        String[] kinds = endless.split(" ", -1);
        List<String> later = List.of(others.split(" ", -1));
        Harness operator = new Harness(new Commands(kinds));
        try {
            operator.open();
            for (String verb : kinds) {
                for (int i = 0; i < CommandExecution.IN_FLIGHT; i++) {
                    operator.processElement(verb, 0);
                }
            }
            for (String verb : later) {
                operator.processElement(verb, 0);
            }

            int refused = kinds.length * (CommandExecution.IN_FLIGHT - CommandThreads.MAX_WAITING);
            operator.await(refused + later.size());
            assertThat(operator.extractOutputValues())
                    .filteredOn(reply -> !reply.equals("busy"))
                    .containsExactlyInAnyOrderElementsOf(later);
        } finally {
            operator.close();
        }
    }

    @Test
    @Timeout(120)
    void endlessFormulasOfOneDatasetDelayNoTrialOfAnother() throws Exception {
        Harness operator = new Harness(new Commands("TRY:slow:preview", "TRY:slow:changes"));
        try {
            operator.open();
            for (String dataset : List.of("slow", "slow", "slow", "other", "other")) {
                operator.processElement("TRY:" + dataset + ":preview", 0);
                operator.processElement("TRY:" + dataset + ":changes", 0);
            }

            operator.await(4);
            assertThat(operator.extractOutputValues()).containsOnly("TRY:other:preview", "TRY:other:changes");
        } finally {
            operator.close();
        }
    }

    @Test
    @Timeout(120)
    void endlessBulkWorkDelaysNoDecision() throws Exception {
        Harness operator = new Harness(new Commands("REPROCESS", "JANITOR", "LAND"));
        try {
            operator.open();
            for (String verb : List.of("REPROCESS", "JANITOR", "LAND", "ANSWER", "EDIT", "CLOSE")) {
                operator.processElement(verb, 0);
            }

            operator.await(3);
            assertThat(operator.extractOutputValues()).containsExactlyInAnyOrder("ANSWER", "EDIT", "CLOSE");
        } finally {
            operator.close();
        }
    }

    @SuppressWarnings("try") // Flink declares its close()
    private static final class Harness extends OneInputStreamOperatorTestHarness<String, String> {
        Harness(Commands commands) throws Exception {
            super(
                    new AsyncWaitOperatorFactory<>(
                            commands, 0, CommandExecution.IN_FLIGHT, AsyncDataStream.OutputMode.UNORDERED),
                    StringSerializer.INSTANCE);
        }

        void await(int replies) throws Exception {
            while (getOutput().size() < replies) {
                getTaskMailbox().take(-1).run();
            }
        }
    }
}
