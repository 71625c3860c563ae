package io.landfall.job.ledger.entry;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.comparison.Preview;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes what a change decides about the files of its unit into their ledger entries. */
public final class Verdicts {
    /** Other units wait while rows are read for previews. */
    private static final int MAX_PREVIEWS = 20;

    private final Hdfs hdfs;
    private final Comparing under;
    private final StateAfter after;
    private int previews;

    public Verdicts(Hdfs hdfs, Comparing under, DatasetState state, Change change) {
        this.hdfs = hdfs;
        this.under = under;
        this.after = new StateAfter(state, change);
    }

    public List<LedgerEntry> of(List<LedgerEntry> entries) throws IOException {
        List<LedgerEntry> decided = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            Optional<Version> own = after.storedIn(entry);
            if (entry.status() == Status.SEALED && own.isPresent()) {
                decided.add(stored(entry, own.get()));
            } else {
                decided.add(
                        entry.status() == Status.SEALED || entry.status() == Status.DUPLICATE
                                ? repeated(entry)
                                : entry);
            }
        }
        return decided;
    }

    /** The entry keeps its parts whatever the verdict, since the version may count later. */
    private LedgerEntry stored(LedgerEntry entry, Version version) throws IOException {
        List<Message> notes = new ArrayList<>(entry.codedNotes());
        notes.addAll(under.rows().notes(version));
        Optional<Doubt> doubt = version.decision().doubt();
        if (StateAfter.isAccepted(version)) {
            doubt.ifPresent(open -> notes.add(0, note(open)));
            return notes.equals(entry.codedNotes())
                    ? entry
                    : Entries.sealed(entry).codedNotes(notes).build();
        }
        LedgerEntry.Builder copy = Entries.copy(entry).codedNotes(notes);
        if (doubt.isPresent()) {
            return copy.failed(Entries.asking(question(version, doubt.get()))).build();
        }
        return after.version(version.decision().successor())
                .filter(next -> !next.path().equals(entry.file().fileId()))
                .map(next -> copy.replacedBy(Entries.successor(next))
                        .ranges(entry.ranges())
                        .supersedes(entry.supersedes()))
                .orElseGet(() -> copy.failed(Entries.refused()))
                .build();
    }

    private Message note(Doubt doubt) {
        return doubt.topic() == Doubt.Topic.REPEATS && doubt.others().size() == 1
                ? Message.of("unusual.repeats")
                        .with(
                                "file",
                                after.version(doubt.others().get(0))
                                        .orElseThrow()
                                        .name())
                : Message.of("unusual.doubt").with("question", doubt.text());
    }

    /** The recommended choice shows the rows that differ. */
    private Question question(Version version, Doubt doubt) throws IOException {
        Question question = doubt.question();
        Optional<Version> other = doubt.others().stream()
                .filter(id -> !id.equals(version.id()))
                .findFirst()
                .flatMap(after::version);
        boolean isOwn = doubt.topic() == Doubt.Topic.CORRECTED
                && other.map(Version::sender).equals(Optional.of(version.sender()));
        if (other.isEmpty() || (doubt.foreign() && !isOwn) || previews++ >= MAX_PREVIEWS) {
            return question;
        }
        Preview preview = under.rows().preview(version, other.get());
        List<Question.Choice> choices = new ArrayList<>(question.choices());
        choices.set(
                0,
                new Question.Choice(choices.get(0).value(), choices.get(0).label(), preview.headers(), preview.rows()));
        return question.withChoices(choices);
    }

    /** For a file with known content, whether that was found before or after it was read. */
    private LedgerEntry repeated(LedgerEntry entry) throws IOException {
        Optional<Version> known = after.held(entry.file().fileId())
                .filter(held -> held.stored().sha256().equals(entry.sha256()))
                .or(() -> after.expired(entry))
                .or(() -> after.of(entry));
        if (known.isEmpty()) {
            return entry.status() == Status.DUPLICATE
                    ? entry
                    : Entries.copy(entry).failed(Entries.refused()).build();
        }
        Version version = known.get();
        // Erasing the file must find its rows in parts that it shares with others.
        LedgerEntry.Builder copy = Entries.copy(entry)
                .steps(List.of())
                .ranges(entry.ranges().stream()
                        .filter(any -> UnitRef.isOfMany(entry.unit()))
                        .map(range -> new RangeResult(
                                range.range(), range.start(), range.end(), RowCounts.NONE, Map.of(), range.parts()))
                        .toList());
        if (version.status() == Decision.Status.WAITING
                && version.path().equals(entry.file().fileId())) {
            // An answer may process the file again from this entry.
            new FileHistory(hdfs)
                    .entry(version.stored().file())
                    .ifPresent(read -> copy.answers(read.allAnswers())
                            .sender(read.sender())
                            .companions(read.companions(), read.parameters()));
            return copy.codedNotes(List.of())
                    .failed(Entries.asking(
                            question(version, version.decision().doubt().orElseThrow())))
                    .build();
        }
        return copy.duplicateOf(version.stored().file().key())
                .codedNotes(List.of(sameContent(version)))
                .build();
    }

    private static Message sameContent(Version version) {
        String name = version.stored().file().name();
        if (version.status() == Decision.Status.ERASED) {
            return Message.of("note.same-content-erased")
                    .with("file", name)
                    .with("generation", version.stored().file().generation());
        }
        return StateAfter.isAccepted(version)
                ? Message.of("note.same-content").with("file", name)
                : Message.of("note.same-content-uncounted").with("file", name);
    }
}
