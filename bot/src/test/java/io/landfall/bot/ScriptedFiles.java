package io.landfall.bot;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Files of {@link Offices} in each state, with the entries, changes and events that the job writes for them. */
final class ScriptedFiles {
    private static final Span FEBRUARY =
            new Span(LocalDateTime.parse("2026-02-02T00:00"), LocalDateTime.parse("2026-02-20T00:00"));

    final TestHistory history;
    private final LoneBot lone;

    ScriptedFiles(Offices offices) {
        this.lone = offices.lone;
        this.history = lone.job.history(Offices.DATASET);
    }

    /** The entry of the next generation of a name, a minute later. */
    LedgerEntry.Builder entry(String name, String sender, int rows) {
        FileRef first = TestEvents.file(name);
        lone.clock.pass(Duration.ofMinutes(1));
        return TestHistory.entry(
                history.state
                        .place(first.fileId())
                        .map(place -> LinkedOffices.next(place.file()))
                        .orElse(first),
                sender,
                rows,
                lone.clock.instant());
    }

    /** It counts, beside earlier versions of its name. */
    Version stored(String name, String sender, int rows) {
        return stored(entry(name, sender, rows).build());
    }

    Version stored(LedgerEntry entry) {
        Version version = with(version(entry), Decision.Status.ACCEPTED);
        arrive(entry, Place.Outcome.READ, version.id(), version);
        return version;
    }

    /** It has five rows, and waits because it repeats two of another. */
    Version waiting(String name, String sender, Version other) {
        return waiting(name, sender, other, doubt -> doubt);
    }

    /** The same with one answer, which changes one row by an amount. */
    Version waiting(String name, Version other, String amount) {
        return waiting(
                name,
                other.sender(),
                other,
                doubt -> doubt.with(
                        doubt.topic(), List.of(new Doubt.Option(Answer.UPDATE, effect(other, 0, 1, 0, amount)))));
    }

    private Version waiting(String name, String sender, Version other, UnaryOperator<Doubt> change) {
        LedgerEntry.Builder entry = entry(name, sender, 5);
        Version usual = doubting(version(entry.build()), other, "aaaaaaaaaaaa");
        Version version =
                usual.with(usual.decision().doubting(usual.decision().doubt().map(change)));
        Question asked = version.decision().doubt().orElseThrow().question();
        List<Question.Choice> choices = new ArrayList<>(asked.choices());
        choices.set(
                0,
                new Question.Choice(
                        "update",
                        choices.get(0).label(),
                        List.of("", "Invoice", "Amount"),
                        List.of(List.of("≠", "A-17", "700 → 710.5"))));
        entry.failed(new LedgerEntry.Failure(
                "sealing",
                Question.REASON,
                asked.text().english(),
                asked.text(),
                Optional.of(new Question(asked.kind(), "", asked.scope(), asked.text(), choices))));
        arrive(entry.build(), Place.Outcome.READ, version.id(), version);
        return version;
    }

    /** The bytes of a version are seen under a name. */
    FileRef repeated(String name, Version known) {
        LedgerEntry entry = entry(name, known.sender(), 0)
                .content(Optional.empty(), known.stored().sha256())
                .duplicateOf(known.id())
                .codedNotes(List.of(Message.of("note.same-content").with("file", known.name())))
                .build();
        arrive(entry, Place.Outcome.READ, known.id());
        return entry.file();
    }

    void failed(Version before) {
        arrive(
                entry(before.name(), before.sender(), 0)
                        .failed(new LedgerEntry.Failure("landing", "no-rows", Message.of("file.no-rows")))
                        .build(),
                Place.Outcome.FAILED,
                before.id());
    }

    void withdraw(Version version) {
        arrive(
                entry(version.name(), version.sender(), 0)
                        .withdrawn()
                        .notes(List.of("it holds names"))
                        .build(),
                Place.Outcome.WITHDRAWN,
                version.id(),
                with(version, Decision.Status.WITHDRAWN));
    }

    /** Its path leaves the folder, which may change versions. */
    void gone(Version version, Version... changed) {
        Place place = history.state.place(version.path()).orElseThrow();
        commit(List.of(new Place(place.file(), place.unit(), place.outcome(), place.version(), true)), changed);
    }

    /** A change without an entry or an event. */
    void change(Version... versions) {
        commit(List.of(), versions);
    }

    void arrive(LedgerEntry entry, Place.Outcome outcome, String held, Version... versions) {
        FileRef file = entry.file();
        lone.job.take(StageEvent.ofFile(
                file,
                lone.clock.instant(),
                new EventData.FileArrived(
                        file, entry.bytes(), entry.modified(), EventData.ArrivalState.WHOLE, Message.NONE)));
        history.write(entry);
        commit(List.of(new Place(file, entry.unit(), outcome, held, false)), versions);
    }

    void commit(List<Place> places, Version... versions) {
        history.commit(Change.Kind.ARRIVAL, lone.clock.instant(), List.of(versions), List.of(), places, Effect.NONE);
        lone.job.follow(Offices.DATASET);
    }

    static Version with(Version version, Decision.Status status) {
        return version.with(version.decision().to(status, ""));
    }

    static Version doubting(Version version, Version other, String hash) {
        Message text = Message.of("doubt.question")
                .with(
                        "reasons",
                        Message.of("doubt.repeats")
                                .with("file", Message.of("doubt.file").with("file", other.name()))
                                .with("rows", 2));
        return version.with(version.decision()
                .doubting(Optional.of(new Doubt(
                        Doubt.Topic.REPEATS,
                        version.id() + "." + hash,
                        text,
                        List.of(other.id()),
                        !version.sender().equals(other.sender()),
                        List.of(
                                new Doubt.Option(Answer.UPDATE, effect(other, 3, 2, 0, "4210.50")),
                                new Doubt.Option(Answer.REPLACE, effect(other, 3, 2, 18, "-9000.25")),
                                new Doubt.Option(Answer.ADD, effect(other, 5, 0, 0, "5610.50")),
                                new Doubt.Option(Answer.REFUSE, Effect.NONE))))));
    }

    private static Effect effect(Version of, int added, int changed, int removed, String amount) {
        return new Effect(List.of(new Effect.Slice(
                of.sender(),
                "2026-02",
                Optional.of(FEBRUARY),
                added,
                changed,
                removed,
                List.of(new Effect.Difference("amount", "Amount", "", new BigDecimal(amount))))));
    }

    static Version version(LedgerEntry entry) {
        return Version.of(
                entry,
                new Version.Facts(
                        entry.sender().orElse(""), Optional.of(FEBRUARY), Optional.empty(), Optional.empty()));
    }
}
