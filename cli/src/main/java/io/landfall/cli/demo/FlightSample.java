package io.landfall.cli.demo;

import io.landfall.cli.job.AnswerOptions;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.store.ContractFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The flight of the demo, and the Word form of its protocol. The form is uploaded as on the page, and the flight is sent once
 * that is saved: otherwise it would get the standard report. A second run keeps the form as people have left it.
 */
final class FlightSample {
    static final String FLIGHTS = "demo-flights";
    private static final String FORM = "protocol";
    private static final String TITLE = "Flight protocol";

    private final Path samples;
    private final Path inbox;
    private List<DatasetContract> contracts = List.of();
    private List<? extends FileOutcome> ledger = List.of();
    private Optional<StageEvent> upload = Optional.empty();
    private Optional<String> failure = Optional.empty();

    FlightSample(Path samples, Path inbox) {
        this.samples = samples.resolve("flights");
        this.inbox = inbox;
    }

    /** Adds the dataset. Returns the files that were sent: none if the {@link #upload} must come first. */
    List<DemoFile> begin(ContractFiles hdfs, List<? extends FileOutcome> entries) throws IOException {
        ledger = entries;
        contracts = DemoDatasets.add(samples, hdfs);
        if (!exists() || !new FormStore(hdfs).versions(FLIGHTS, FORM).isEmpty()) {
            return send();
        }
        String id = FileRef.idOf(FORM, UUID.randomUUID().toString());
        byte[] document = Files.readAllBytes(samples.resolve(TITLE + ".docx"));
        hdfs.writeNew(FormStore.uploadPath(id), new FormArchive(Map.of("template.docx", document)).zip());
        Request request = Verb.FORM
                .with(Argument.DATASET, FLIGHTS)
                .with(Argument.FORM, FORM)
                .with(Argument.TITLE, TITLE)
                .with(Argument.UPLOAD, id)
                .with(Argument.SCHEDULE, Json.text(FormSchedule.NONE.on(FormSchedule.Occasion.STANDARD)));
        upload = Optional.of(AnswerOptions.command("cli-" + id, Verb.FORM.word(), request.arguments()));
        return List.of();
    }

    /** The command that saves the form, until it has a result. The caller publishes it. */
    Optional<StageEvent> upload() {
        return upload;
    }

    /** Takes an event; returns the files that were sent because of it. */
    List<DemoFile> take(EventData event) throws IOException {
        if (!(event instanceof EventData.CommandResult result)
                || upload.filter(command -> command.id().equals(result.commandId()))
                        .isEmpty()) {
            return List.of();
        }
        upload = Optional.empty();
        if (result.outcome() != EventData.Outcome.DONE) {
            failure = Optional.of("the form of " + FLIGHTS + " was not saved: " + result.message());
            return List.of();
        }
        return send();
    }

    boolean exists() {
        return !contracts.isEmpty();
    }

    boolean isOver() {
        return upload.isEmpty();
    }

    /** What has failed, or else what is still on its way. */
    Optional<String> problem() {
        return failure.or(() -> upload.map(any -> "not finished in time: the form of " + FLIGHTS));
    }

    private List<DemoFile> send() throws IOException {
        return new DemoFiles(samples, inbox).put(contracts, ledger);
    }
}
