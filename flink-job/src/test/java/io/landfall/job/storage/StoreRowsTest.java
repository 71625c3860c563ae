package io.landfall.job.storage;

import static io.landfall.job.landing.ContractsOf.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.Part;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.JsonTypeInformation;
import io.landfall.job.landing.ContractsOf;
import io.landfall.job.parsing.ParsedText;
import io.landfall.job.validation.RowValidator;
import io.landfall.job.validation.TypedBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The harness does not run the task's mail, so a result comes out only if the checkpoint waits for it. */
@SuppressWarnings("try") // the harness declares that closing throws any exception
class StoreRowsTest {
    private static final DatasetContract CONTRACT =
            ContractsOf.table(CsvDialect.DEFAULT, List.of(column("n", new ColumnType.Int64(), true)));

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

    private static StreamRecord<TypedBatch> goodAndBadRow() {
        RowValidator validator = new RowValidator(CONTRACT.columns(), CONTRACT.csv());
        return new StreamRecord<>(validator.validate(ParsedText.batch(CONTRACT, List.of("n"), "1\nx\n")));
    }
}
