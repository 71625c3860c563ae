package io.landfall.job.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.job.parsing.RangeSplit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.connector.source.SourceEvent;
import org.apache.flink.api.connector.source.SplitEnumerator;
import org.apache.flink.core.io.SimpleVersionedSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A state that can't be read fails the job when the source starts, and not before, where Flink would only log it. */
class SavedStateTest {
    private final SimpleVersionedSerializer<SavedState<String>> serializer =
            SavedState.serializer(new SimpleVersionedSerializer<>() {
                @Override
                public int getVersion() {
                    return 3;
                }

                @Override
                public byte[] serialize(String state) {
                    return state.getBytes(StandardCharsets.UTF_8);
                }

                @Override
                public String deserialize(int version, byte[] serialized) throws IOException {
                    if (version != 3) {
                        throw new IOException("written in version " + version);
                    }
                    return new String(serialized, StandardCharsets.UTF_8);
                }
            });

    @Test
    void failsWhenTheSourceStarts() throws Exception {
        byte[] written = serializer.serialize(SavedState.of("seven files"));
        assertThat(written).asString().isEqualTo("seven files");
        SavedState<String> unreadable = serializer.deserialize(2, written);
        SplitEnumerator<RangeSplit, SavedState<String>> enumerator = unreadable.enumerator(state -> {
            throw new AssertionError("there is no state");
        });
        assertThatThrownBy(enumerator::start).hasRootCauseMessage("written in version 2");
        SavedState<String> again = enumerator.snapshotState(1);
        assertThatThrownBy(() -> serializer.serialize(again)).isInstanceOf(IOException.class);
    }

    @Test
    void failsInTheSameWayIfTheEnumeratorCannotUseIt() throws Exception {
        SavedState<String> read = serializer.deserialize(3, new byte[] {'x'});
        SplitEnumerator<RangeSplit, SavedState<String>> enumerator = read.enumerator(state -> {
            throw new IllegalStateException("no use for " + state);
        });
        assertThatThrownBy(enumerator::start).hasRootCauseMessage("no use for x");
    }

    @Test
    void passesEventsOfReadersOn() {
        List<SourceEvent> received = new ArrayList<>();
        SourceEvent event = new Signal();
        SavedState.of("").enumerator(state -> new Receiving(received)).handleSourceEvent(0, event);
        assertThat(received).containsExactly(event);
    }

    private record Signal() implements SourceEvent {}

    private record Receiving(List<SourceEvent> received) implements SplitEnumerator<RangeSplit, String> {
        @Override
        public void handleSourceEvent(int subtask, SourceEvent event) {
            received.add(event);
        }

        @Override
        public void start() {}

        @Override
        public void handleSplitRequest(int subtask, @Nullable String host) {}

        @Override
        public void addSplitsBack(List<RangeSplit> splits, int subtask) {}

        @Override
        public void addReader(int subtask) {}

        @Override
        public String snapshotState(long checkpoint) {
            return "";
        }

        @Override
        public void close() {}
    }
}
