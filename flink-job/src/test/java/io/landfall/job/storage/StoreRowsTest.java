package io.landfall.job.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.Part;
import io.landfall.format.source.BytesOriginal;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonTypeInformation;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The harness does not run the task's mail, so a result comes out only if the checkpoint waits for it. */
@SuppressWarnings("try") // the harness declares that closing throws any exception
class StoreRowsTest {
    private static final DatasetContract CONTRACT =
            ContractReader.read("any.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: any
            version: 1.0.0
            status: active
            schema: [{name: rows, properties: [{name: count, logicalType: integer}]}]
            """.getBytes(StandardCharsets.UTF_8));

    @Test
    void emitsTheResultOfAFinishedSplitBeforeACheckpoint(@TempDir Path root) throws Exception {
        try (OneInputStreamOperatorTestHarness<TypedBatch, SplitDone> task = task(root)) {
            task.processElement(goodAndBadRow());

            task.prepareSnapshotPreBarrier(1);

            List<Part> parts = task.extractOutputValues()
                    .get(0)
                    .files()
                    .get(0)
                    .ranges()
                    .get(0)
                    .parts();
            assertThat(parts).extracting(Part::kind).containsExactly(Part.Kind.CURATED, Part.Kind.QUARANTINE);
            assertThat(parts)
                    .allSatisfy(part -> assertThat(root.resolve(part.path())).hasSize(part.bytes()));
        }
    }

    @Test
    void failsTheCheckpointIfAPartCannotBeWritten(@TempDir Path root) throws Exception {
        Files.createFile(root.resolve("curated"));
        OneInputStreamOperatorTestHarness<TypedBatch, SplitDone> task = task(root);
        try {
            assertThatThrownBy(() -> {
                        task.processElement(goodAndBadRow());
                        task.prepareSnapshotPreBarrier(1);
                    })
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a part could not be written");
            assertThat(task.getOutput()).isEmpty();
        } finally {
            task.getOperator().close(); // like a failed task; the harness would finish it first
        }
    }

    private static OneInputStreamOperatorTestHarness<TypedBatch, SplitDone> task(Path root) throws Exception {
        JobSettings settings =
                new JobSettings(root.toUri().toString(), "inbox", Duration.ofSeconds(1), Duration.ofSeconds(1), 1_000);
        OneInputStreamOperatorTestHarness<TypedBatch, SplitDone> task =
                new OneInputStreamOperatorTestHarness<>(new StoreRows(settings));
        task.setup(JsonTypeInformation.of(SplitDone.class).createSerializer(new SerializerConfigImpl()));
        task.open();
        return task;
    }

    private static StreamRecord<TypedBatch> goodAndBadRow() throws IOException {
        BytesOriginal text = new BytesOriginal("count\n1\nx\n".getBytes(StandardCharsets.UTF_8));
        LandedFile file = LocalInspection.inspect(CONTRACT, "any.csv", text, Instant.EPOCH, Map.of());
        List<TypedBatch> batches = new ArrayList<>();
        LocalRows.read(file, CONTRACT, text, Corrections.NONE, batch -> batches.add(new Validation().validate(batch)));
        return new StreamRecord<>(batches.get(0));
    }
}
