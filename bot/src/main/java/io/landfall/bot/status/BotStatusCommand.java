package io.landfall.bot.status;

import io.landfall.bot.chat.command.BotCommand;
import io.landfall.bot.chat.command.CommandCall;
import io.landfall.bot.chat.command.NextStep;
import io.landfall.bot.chat.outgoing.Content;
import io.landfall.bot.control.PausedDatasets;
import io.landfall.bot.notice.mount.MountText;
import io.landfall.bot.notice.mount.Mounts;
import io.landfall.bot.notice.service.ServiceText;
import io.landfall.bot.notice.service.Services;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.event.LastSeen;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import io.landfall.contract.command.Role;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.text.UntrustedText;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code /status}: who owes a file, the mount, services in trouble, the files on their way, today's totals, and when each part was last seen. */
public final class BotStatusCommand implements BotCommand {
    private static final int MAX_TITLE_LENGTH = 120;

    private final OwedFiles owed;
    private final Datasets datasets;
    private final FileStates files;
    private final Mounts mounts;
    private final Services services;
    private final PausedDatasets paused;
    private final LastSeen lastSeen;
    private final Clock clock;

    public BotStatusCommand(
            OwedFiles owed,
            Datasets datasets,
            FileStates files,
            Mounts mounts,
            Services services,
            PausedDatasets paused,
            LastSeen lastSeen,
            Clock clock) {
        this.owed = owed;
        this.datasets = datasets;
        this.files = files;
        this.mounts = mounts;
        this.services = services;
        this.paused = paused;
        this.lastSeen = lastSeen;
        this.clock = clock;
    }

    @Override
    public String word() {
        return "status";
    }

    @Override
    public Content.Text answer(Transaction transaction, CommandCall asked) {
        Texts texts = asked.texts();
        HtmlText text = new HtmlText(texts);
        owed.write(transaction, text, asked.person(), texts);
        writeInbox(text, mounts.current(transaction), asked.person(), texts);
        writeServices(text, services.troubled(transaction), asked.person(), texts);
        writeFiles(text, files.inFlight(transaction), texts);
        for (PausedDatasets.Paused dataset : paused.all(transaction)) {
            if (!asked.person().sees(dataset.dataset())) {
                continue;
            }
            String title = datasets.title(dataset.dataset());
            text.text("⏸ ").say("status.paused", title, age(dataset.since(), texts));
            text.text(" ")
                    .code("/resume " + UntrustedText.line(title, MAX_TITLE_LENGTH))
                    .line();
        }
        writeTotals(text, files.finishedSince(transaction, clock.instant().truncatedTo(ChronoUnit.DAYS)));
        writeParts(text, lastSeen.all(transaction), texts);
        return new Content.Text(text.markup(), NextStep.day(texts), false);
    }

    private void writeInbox(HtmlText text, Optional<Mounts.Mount> known, Person person, Texts texts) {
        text.bold(texts.get("inbox")).line();
        if (known.isPresent()) {
            Mounts.Mount mount = known.get();
            text.text(MountText.standing(mount.state(), texts) + " ").say("status.for", age(mount.changedAt(), texts));
            if (person.may(Role.ADMIN, Optional.empty())) {
                text.text("  ").name(mount.path());
            }
            text.line();
        }
        if (known.isEmpty()) {
            text.say("status.unknown").line();
        }
    }

    private void writeServices(HtmlText text, List<Services.Service> troubled, Person person, Texts texts) {
        for (Services.Service service : troubled) {
            if (service.name().startsWith(ServiceText.FILES)) {
                continue; // listed with the files that are owed
            }
            text.line().bold(ServiceText.title(service.name(), texts));
            text.text(" " + ServiceText.standing(service.name(), service.state(), texts) + " ")
                    .say("status.for", age(service.changedAt(), texts))
                    .line();
            if (person.seesAll()) { // it may name any dataset
                text.sentences(service.detail()).line();
            }
        }
    }

    private static void writeFiles(HtmlText text, Map<String, Integer> inFlight, Texts texts) {
        text.line().say("status.working").line();
        inFlight.forEach((doing, count) ->
                text.text("⏳ ").say("status.file", texts.get(doing), count).line());
        if (inFlight.isEmpty()) {
            text.say("status.no-file").line();
        }
    }

    private static void writeTotals(HtmlText text, FileStates.Totals totals) {
        text.line().say("status.today").line();
        text.say("status.files", totals.sealed(), totals.failed());
        if (totals.skipped() > 0) {
            text.text(", ").say("status.skipped", totals.skipped());
        }
        text.line();
        if (totals.empty() > 0) {
            text.say("status.empty", totals.empty()).line();
        }
        RowCounts rows = totals.rows();
        text.say("status.rows", rows.read(), rows.stored(), rows.quarantined()).line();
    }

    private void writeParts(HtmlText text, List<LastSeen.Part> parts, Texts texts) {
        text.line().say("status.parts").line();
        for (LastSeen.Part part : parts) {
            String name = part.source().substring(part.source().lastIndexOf('/') + 1);
            text.title(texts.name("part", name))
                    .text(": ")
                    .say("status.ago", age(part.at(), texts))
                    .line();
        }
        if (parts.isEmpty()) {
            text.say("status.no-part").line();
        }
    }

    private String age(Instant moment, Texts texts) {
        return texts.duration(Duration.between(moment, clock.instant()));
    }
}
