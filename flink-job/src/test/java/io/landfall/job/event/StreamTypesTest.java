package io.landfall.job.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.FileSealed;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.ArrivalNotice;
import io.landfall.job.arrival.InboxSplit;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.Claims;
import io.landfall.job.parsing.ByReferenceTypeInfo;
import io.landfall.job.parsing.QueueState;
import io.landfall.job.parsing.RangeSplit;
import io.landfall.job.storage.SplitDone;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.storage.FileResult;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.common.typeutils.TypeSerializerSnapshot;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.junit.jupiter.api.Test;

/** All types on streams and in savepoints are unchanged after serialisation. */
class StreamTypesTest {
    private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678901Z");
    private static final FileRef FILE = new FileRef("climate", "0123456789abcdef", 2, "odd \"имя\".csv");
    private static final ArrivalNotice.SettledFile SETTLED = new ArrivalNotice.SettledFile(
            "climate",
            "c0ffee",
            "a.csv",
            5,
            TIME,
            TIME,
            Optional.of("md5:00"),
            List.of(new ArrivalNotice.CompanionFile("run", "a.yaml", 7, TIME)));
    private static final RangeResult RESULT = new RangeResult(
            0,
            4,
            77,
            new RowCounts(9, 7, 1, 1),
            Map.of("a:type", 1L),
            List.of(new Part(Part.Kind.CURATED, "curated/x.parquet", 7, 999)));

    @Test
    void recordsOfTheStreamComeBackAsTheyWere() throws IOException {
        ClaimedFile claimed =
                new ClaimedFile(FILE, 5, TIME, TIME, Optional.of("sha256:00"), SETTLED.companions(), Map.of());
        Claim claim = new Claim(
                UnitRef.of(FILE),
                LocalDate.EPOCH,
                "c0ffee",
                List.of(claimed),
                Optional.of(new Claim.Reprocess("id", 1, Optional.empty(), Map.of("date-order:day@1f", "DMY"), true)));
        StageEvent result = event(new CommandResult("id", Outcome.DONE, "done"));
        FileResult file = new FileResult(FILE, List.of(RESULT), List.of(new RejectedLine(7, "x")));
        Failure failure = new Failure("s", "r", "m");
        assertRoundTrip(ArrivalNotice.class, SETTLED);
        assertRoundTrip(ArrivalNotice.class, new ArrivalNotice.SettledFiles("climate", List.of(SETTLED, SETTLED)));
        assertRoundTrip(
                ArrivalNotice.class,
                new ArrivalNotice.MountSeen(
                        MountState.DEAD, Message.of("inbox.gone").with("path", "inbox"), TIME));
        assertRoundTrip(ArrivalNotice.class, new ArrivalNotice.ContractsSeen(3));
        assertRoundTrip(ArrivalNotice.class, new ArrivalNotice.UnknownFile("new/a.csv", 5, TIME, TIME));
        assertRoundTrip(
                ArrivalNotice.class,
                new ArrivalNotice.WaitingFile("climate", "a.gz", 5, TIME, Message.of("wait.data-file"), TIME));
        assertRoundTrip(Claim.class, claim);
        assertRoundTrip(Claims.class, new Claims(List.of(claim), List.of(result)));
        assertRoundTrip(
                SplitDone.class,
                new SplitDone(
                        UnitRef.of(FILE), LocalDate.EPOCH, 1, 3, List.of(file), Optional.empty(), Optional.empty()));
        assertRoundTrip(
                SplitDone.class,
                new SplitDone(
                        UnitRef.of(FILE), LocalDate.EPOCH, 0, 1, List.of(), Optional.of(failure), Optional.empty()));
        assertRoundTrip(
                StageEvent.class, event(new FileSealed(FILE, RowCounts.NONE, "1", "l", List.of("c"), List.of())));
    }

    @Test
    void splitsAndEnumeratorStatesComeBackAsTheyWere() throws IOException {
        JsonVersionedSerializer<InboxSplit> splits = new JsonVersionedSerializer<>(InboxSplit.class);
        InboxSplit splitBack = splits.deserialize(1, splits.serialize(new InboxSplit("i-1", SETTLED)));
        assertThat(splitBack.splitId()).isEqualTo("i-1");
        assertThat(splitBack.notice()).isEqualTo(SETTLED);

        QueueState queue =
                new QueueState(List.of("queue/x.json"), List.of(new RangeSplit(UnitRef.of(FILE), "raw/m.json", 4)));
        JsonVersionedSerializer<QueueState> queues = new JsonVersionedSerializer<>(QueueState.class);
        QueueState queueBack = queues.deserialize(1, queues.serialize(queue));
        assertThat(queueBack.taken()).isEqualTo(queue.taken());
        assertThat(queueBack.pending().get(0).manifest()).isEqualTo("raw/m.json");
        assertThat(queueBack.pending().get(0).unit()).isEqualTo(UnitRef.of(FILE));
        assertThat(queueBack.pending().get(0).index()).isEqualTo(4);
    }

    @Test
    void refusesWhatANewerJobWrote() {
        JsonVersionedSerializer<QueueState> queues = new JsonVersionedSerializer<>(QueueState.class);
        assertThatThrownBy(() -> queues.deserialize(2, new byte[0]))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("newer job");
    }

    @Test
    void rowBatchesRefuseToBeWritten() {
        TypeSerializer<SliceBatch> serializer =
                ByReferenceTypeInfo.of(SliceBatch.class).createSerializer(new SerializerConfigImpl());
        assertThatThrownBy(() -> serializer.deserialize(new DataInputDeserializer(new byte[1])))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("must not leave its chain");
    }

    private static StageEvent event(EventData data) {
        return new StageEvent("id", "key", StageEvent.FLINK_JOB, TIME, 60, data);
    }

    /** Reads with the serialiser that is restored from a savepoint. */
    private static <T> void assertRoundTrip(Class<T> type, T value) throws IOException {
        TypeSerializer<T> serializer = JsonTypeInformation.of(type).createSerializer(new SerializerConfigImpl());
        DataOutputSerializer snapshot = new DataOutputSerializer(64);
        TypeSerializerSnapshot.writeVersionedSnapshot(snapshot, serializer.snapshotConfiguration());
        TypeSerializer<T> restored = TypeSerializerSnapshot.<T>readVersionedSnapshot(
                        new DataInputDeserializer(snapshot.getCopyOfBuffer()), type.getClassLoader())
                .restoreSerializer();
        DataOutputSerializer out = new DataOutputSerializer(64);
        serializer.serialize(value, out);
        assertThat(restored.deserialize(new DataInputDeserializer(out.getCopyOfBuffer())))
                .isEqualTo(value);
        assertThat(restored).isEqualTo(serializer);
    }
}
