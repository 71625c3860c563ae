package io.landfall.cli.demo;

import static io.landfall.cli.demo.FlightSample.FLIGHTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlightSampleTest {
    private static final Path SAMPLES = Path.of("../samples");

    @TempDir
    private Path inbox;

    @TempDir
    private Path scratch;

    private DirectJob job;
    private FlightSample flight;

    @BeforeEach
    void starts() throws IOException {
        job = new DirectJob(inbox.resolve(FLIGHTS), scratch, Progress.NONE);
        flight = new FlightSample(SAMPLES, inbox);
    }

    @AfterEach
    void ends() throws IOException {
        job.close();
    }

    @Test
    void sendsTheFlightOnlyWhenItsFormIsSaved() throws IOException {
        assertThat(flight.begin(job.store(), List.of())).isEmpty();
        StageEvent upload = flight.upload().orElseThrow();
        Request request = new Request(Verb.FORM, ((EventData.Command) upload.data()).arguments());
        assertThat(request.problem()).isEmpty();
        byte[] zip = job.store()
                .read(FormStore.uploadPath(request.get(Argument.UPLOAD)))
                .orElseThrow();
        assertThat(SAMPLES.resolve("flights/Flight protocol.docx"))
                .hasBinaryContent(FormArchive.unzip(zip).file("template.docx").orElseThrow());

        assertThat(flight.take(result("another", Outcome.DONE))).isEmpty();
        assertThat(inbox.resolve(FLIGHTS)).doesNotExist();
        assertThat(flight.problem()).contains("not finished in time: the form of demo-flights");

        assertThat(flight.take(result(upload.id(), Outcome.DONE)))
                .extracting(DemoFile::path)
                .containsExactly("demo-flights/Flight 14.csv");
        assertThat(inbox.resolve("demo-flights/Flight 14.csv")).exists();
        assertThat(flight.problem()).isEmpty();
    }

    @Test
    void endsWhenTheFormIsRefused() throws IOException {
        flight.begin(job.store(), List.of());

        assertThat(flight.take(result(flight.upload().orElseThrow().id(), Outcome.REFUSED)))
                .isEmpty();

        assertThat(flight.isOver()).isTrue();
        assertThat(flight.problem()).contains("the form of demo-flights was not saved: its reason");
    }

    @Test
    void doesNotBringBackAFormThatWasRemoved() throws IOException {
        FormVersion removed = new FormVersion(
                FLIGHTS,
                "protocol",
                2,
                FormVersion.Step.REMOVED,
                "Flight protocol",
                "00",
                List.of(),
                Optional.empty(),
                true,
                FormSchedule.NONE,
                "c1",
                "admin",
                Instant.EPOCH);
        job.store().writeNew(FormStore.entryPath(1), Json.bytes(removed));

        assertThat(flight.begin(job.store(), List.of())).hasSize(1);
        assertThat(flight.upload()).isEmpty();
    }

    @Test
    void leavesAnotherDatasetWithTheSameIdAlone() throws IOException {
        applyAnotherContract("admin");

        assertThat(flight.begin(job.store(), List.of())).isEmpty();
        assertThat(flight.upload()).isEmpty();
        assertThat(flight.exists()).isFalse();
    }

    @Test
    void knowsTheDatasetOfAnEarlierDemo() throws IOException {
        applyAnotherContract("the demo");

        flight.begin(job.store(), List.of());

        assertThat(flight.exists()).isTrue();
    }

    private void applyAnotherContract(String author) throws IOException {
        String name = FLIGHTS + ".odcs.yaml";
        String other =
                Files.readString(SAMPLES.resolve("flights").resolve(name)).replace("Test flights", "Ours");
        new ApplyContracts(job.store(), Clock.systemUTC())
                .apply(List.of(new Document(name, other.getBytes(StandardCharsets.UTF_8))), author);
    }

    private static EventData result(String command, Outcome outcome) {
        return new EventData.CommandResult(
                command, outcome, "its reason", Optional.empty(), Optional.empty(), Message.text("its reason"));
    }
}
