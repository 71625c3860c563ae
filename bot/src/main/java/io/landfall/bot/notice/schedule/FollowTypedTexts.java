package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.file.FileStates;
import io.landfall.contract.event.EventData.ReportReady;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.layout.FileRef;
import java.time.Clock;
import java.util.Optional;

/** Has the further forms of a run filled again when a person has typed texts into its report. */
public final class FollowTypedTexts implements EventReaction {
    private final Datasets datasets;
    private final Histories histories;
    private final Chats chats;
    private final Clock clock;
    private final AutomaticReports reports;

    public FollowTypedTexts(
            Datasets datasets, Histories histories, Chats chats, OutgoingEvents events, FileStates files, Clock clock) {
        this.datasets = datasets;
        this.histories = histories;
        this.chats = chats;
        this.clock = clock;
        this.reports = new AutomaticReports(events, files, new Moments());
    }

    /** Only typed texts give a report that has both a file and a command. Old events come again when the database is new. */
    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof ReportReady report
                && report.commandId().isPresent()
                && chats.isRecent(event.time())) {
            report.file().flatMap(this::run).ifPresent(run -> fillAgain(transaction, report, run));
        }
    }

    private Optional<Version> run(FileRef file) {
        return datasets.contract(file.dataset())
                .flatMap(Recording::of)
                .flatMap(any -> histories.read(file.dataset(), DatasetState::counting))
                .flatMap(runs -> runs.stream()
                        .filter(run -> run.stored().file().key().equals(file.key()))
                        .findFirst());
    }

    private void fillAgain(Transaction transaction, ReportReady report, Version run) {
        for (FormVersion form : datasets.forms(report.dataset())) {
            if (form.schedule().follows(Occasion.CHANGE) && !form.form().equals(report.form())) {
                reports.run(transaction, form, run, report.revision(), clock.instant());
            }
        }
    }
}
