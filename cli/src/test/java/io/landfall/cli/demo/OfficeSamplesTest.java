package io.landfall.cli.demo;

import static io.landfall.cli.demo.OfficeSamples.COSTS;
import static io.landfall.cli.demo.OfficeSamples.SALES;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader.Document;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.arrival.FolderAtRest;
import io.landfall.job.direct.DirectJob;
import io.landfall.job.direct.Progress;
import io.landfall.job.ledger.WriteLedger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real samples, through the stages of the job. */
class OfficeSamplesTest {
    private static final Path SAMPLES = Path.of("../samples");
    private static final String CORRECTED = "South/South 2026-03 corrected.csv";

    @TempDir
    private Path inbox;

    @TempDir
    private Path scratch;

    @Test
    void onlyTheCorrectedCopyWaitsAndASecondRunSendsNothing() throws Exception {
        try (DirectJob job = job(SALES)) {
            delete(job, COSTS);
            OfficeSamples offices = begin(job, List.of());
            Path corrected = inbox.resolve(SALES).resolve(CORRECTED);
            assertThat(corrected).doesNotExist();
            job.apply(contract(SALES));

            assertThat(process(job, SALES, offices)).hasSize(12).containsOnly(FileStatus.COUNTS);
            assertThat(offices.isOver()).isFalse();
            assertThat(process(job, SALES, offices)).containsExactly(FileStatus.WAITS);
            assertThat(offices.problems()).isEmpty();
            List<LedgerEntry> ledger = new Ledger(job.store()).newest(SALES);
            assertThat(ledger.stream().flatMap(entry -> entry.question().stream()))
                    .extracting(question -> question.recommended().orElseThrow().value())
                    .containsExactly("replace");

            Files.delete(corrected);
            OfficeSamples again = begin(job, ledger);
            assertThat(again.has(SALES)).isTrue();
            assertThat(again.isOver()).isTrue();
            assertThat(corrected).doesNotExist();
            assertThat(inbox.resolve(COSTS)).doesNotExist();
        }
    }

    @Test
    void allFormsCountAndTheirReportIsAwaited() throws Exception {
        try (DirectJob job = job(COSTS)) {
            delete(job, SALES);
            OfficeSamples offices = begin(job, List.of());
            job.apply(contract(COSTS));

            assertThat(process(job, COSTS, offices)).hasSize(4).containsOnly(FileStatus.COUNTS);
            offices.take(report("climate-daily"));
            assertThat(offices.problems()).containsExactly("not finished in time: the report of demo-costs");
            offices.take(report(COSTS));
            assertThat(offices.problems()).isEmpty();
        }
    }

    @Test
    void sendsNothingToAnotherDatasetWithTheSameId() throws IOException {
        try (DirectJob job = job(SALES)) {
            String own = new String(contract(SALES).content(), StandardCharsets.UTF_8).replace("Office sales", "Ours");
            job.apply(new Document("own.odcs.yaml", own.getBytes(StandardCharsets.UTF_8)));

            begin(job, List.of());

            assertThat(inbox.resolve(SALES)).doesNotExist();
            assertThat(job.contract(SALES).title()).isEqualTo("Ours");
        }
    }

    @Test
    void endsWhenTheReportFails() throws IOException {
        try (DirectJob job = job(COSTS)) {
            OfficeSamples offices = begin(job, List.of());

            offices.take(new EventData.ReportFailed("r1", COSTS, Optional.empty(), "disk full", Optional.empty()));

            assertThat(offices.isOver()).isTrue();
            assertThat(offices.problems()).containsExactly("the report of demo-costs failed: disk full");
        }
    }

    private static EventData report(String dataset) {
        LocalDate day = LocalDate.EPOCH;
        return new EventData.ReportReady(
                "r1", dataset, "form", Optional.empty(), day, day, "A", "A", 1, List.of(), Optional.empty());
    }

    private DirectJob job(String dataset) throws IOException {
        return new DirectJob(inbox.resolve(dataset), scratch, Progress.NONE);
    }

    private OfficeSamples begin(DirectJob job, List<LedgerEntry> ledger) throws IOException {
        OfficeSamples offices = new OfficeSamples(SAMPLES, inbox);
        offices.begin(job.store(), ledger);
        return offices;
    }

    private static Document contract(String dataset) throws IOException {
        String name = dataset + ".odcs.yaml";
        return new Document(name, Files.readAllBytes(SAMPLES.resolve("offices").resolve(name)));
    }

    private static void delete(DirectJob job, String dataset) throws IOException {
        ApplyContracts contracts = new ApplyContracts(job.store(), Clock.systemUTC());
        contracts.apply(List.of(contract(dataset)), "test");
        contracts.delete(dataset, Duration.ofDays(1), "test");
    }

    /** Processes the new files of a dataset, passes on the events, and returns the states of those files. */
    private List<FileStatus> process(DirectJob job, String dataset, OfficeSamples offices) throws Exception {
        FolderAtRest folder = new FolderAtRest(inbox.resolve(dataset));
        Set<String> names = new HashSet<>(folder.names());
        new Ledger(job.store())
                .newest(dataset)
                .forEach(entry -> names.remove(entry.file().name()));
        job.process(folder.scan(job.contract(dataset), names));
        for (StageEvent event : WriteLedger.events(new Ledger(job.store()).newest(dataset))) {
            offices.take(event.data());
        }
        DatasetState state = History.read(job.store(), dataset).state();
        return names.stream()
                .map(name ->
                        state.status(state.place(FileRef.idOf(dataset, name)).orElseThrow()))
                .toList();
    }
}
