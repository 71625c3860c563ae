package io.landfall.report.service;

import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.report.job.ReportOutcome;
import io.landfall.report.job.ReportOutcome.Ready;
import io.landfall.report.job.ReportOutcome.Refused;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates the events for the outcome of a report request. The same outcome always gives the same event ids. */
final class ReportEvents {
    private static final int MOST_CHARACTERS = 500;

    private ReportEvents() {}

    /** The events for an outcome; none if a newer generation replaces the report. */
    static List<StageEvent> to(ReportOutcome outcome, Optional<String> command, Instant now) {
        if (outcome instanceof Ready ready) {
            List<StageEvent> events = ready(ready);
            if (!command.equals(ready.report().commandId())) {
                command.ifPresent(id -> events.add(covered(id, now)));
            }
            return events;
        }
        return outcome instanceof Refused refused ? refused(refused, Outcome.REFUSED, now) : List.of();
    }

    /** The events for a valid request that failed. */
    static List<StageEvent> failed(Refused failure, Instant now) {
        return refused(failure, Outcome.FAILED, now);
    }

    private static List<StageEvent> ready(Ready ready) {
        List<StageEvent> events = new ArrayList<>();
        String key = key(ready.report().file(), ready.report().reportId());
        events.add(event(ready.report().reportId() + "-ready", key, ready.madeAt(), ready.report()));
        ready.report()
                .commandId()
                .ifPresent(commandId -> events.add(result(
                        commandId,
                        Outcome.DONE,
                        Message.of("report.ready").with("title", ready.report().title()),
                        ready.madeAt())));
        return events;
    }

    private static List<StageEvent> refused(Refused refused, Outcome outcome, Instant now) {
        List<StageEvent> events = new ArrayList<>();
        String key = key(refused.failure().file(), refused.failure().reportId());
        events.add(event(refused.failure().reportId() + "-failed", key, now, refused.failure()));
        refused.failure()
                .commandId()
                .ifPresent(commandId ->
                        events.add(result(commandId, outcome, refused.failure().coded(), now)));
        return events;
    }

    /** The command to make a report again of which a file has changed; the same revision always has the same id. */
    static StageEvent again(ReportReady report, Instant now) {
        int revision = report.revision() + 1;
        Map<String, String> arguments = Map.of(
                "dataset", report.dataset(),
                "from", report.from().toString(),
                "to", report.to().toString(),
                "revision", Integer.toString(revision));
        return event(
                report.commandId().orElseThrow().replaceFirst("-r\\d+$", "") + "-r" + revision,
                report.dataset(),
                now,
                new Command(Verb.REPORT.word(), arguments, "schedule"));
    }

    /** The result of a command whose changes another report of its period shows. */
    static StageEvent covered(String commandId, Instant time) {
        return result(commandId, Outcome.DONE, Message.of("report.covered"), time);
    }

    /** The result of a command. */
    static StageEvent result(String commandId, Outcome outcome, Message message, Instant time) {
        return event(
                commandId + "-result",
                commandId,
                time,
                new CommandResult(
                        commandId,
                        outcome,
                        UntrustedText.line(message.english(), MOST_CHARACTERS),
                        Optional.empty(),
                        Optional.empty(),
                        message));
    }

    private static StageEvent event(String id, String key, Instant time, EventData data) {
        return StageEvent.of(id, key, StageEvent.REPORT_JOB, time, data);
    }

    private static String key(Optional<FileRef> file, String reportId) {
        return file.map(FileRef::fileId).orElse(reportId);
    }
}
