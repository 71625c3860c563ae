package io.landfall.job.ledger.entry;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.answer.Replacing;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.Successor;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import java.util.Optional;

/** The forms in which the ledger states verdicts. */
public final class Entries {
    private static final String STAGE = "sealing";

    private Entries() {}

    /** Whether it brought the rows of a version, which counted or waited. */
    public static boolean hasRows(LedgerEntry entry) {
        return entry.status() == LedgerEntry.Status.SEALED
                ? entry.rows().stored() == 0 || !entry.parts(Part.Kind.CURATED).isEmpty()
                : asksDoubt(entry) && !entry.parts(Part.Kind.CURATED).isEmpty();
    }

    public static boolean asksDoubt(LedgerEntry entry) {
        return entry.question().map(Question::id).flatMap(Doubt::versionOf).isPresent();
    }

    /** A copy without its verdict. */
    public static LedgerEntry.Builder copy(LedgerEntry entry) {
        LedgerEntry.Builder copy = withoutRows(entry, new UnitRef(entry.file().dataset(), entry.unit()), entry.file())
                .ranges(entry.ranges())
                .steps(entry.steps())
                .checks(entry.checks())
                .statement(entry.statement())
                .codedNotes(entry.codedNotes());
        entry.timings().forEach(copy::time);
        return copy;
    }

    /** A copy of a sealed entry. */
    public static LedgerEntry.Builder sealed(LedgerEntry entry) {
        return copy(entry).firstRejects(entry.firstRejects()).supersedes(entry.supersedes());
    }

    /** An entry with the content of another, from which it can be processed again. */
    public static LedgerEntry.Builder withoutRows(LedgerEntry entry, UnitRef unit, FileRef file) {
        return LedgerEntry.of(unit, file)
                .version(entry.bytes(), entry.modified())
                .content(entry.raw(), entry.sha256())
                .contract(entry.contractVersion(), entry.contractSha256())
                .companions(entry.companions(), entry.parameters())
                .layout(entry.layout())
                .answers(entry.answers())
                .sender(entry.sender())
                .time(LedgerEntry.ARRIVED, entry.arrivedAt());
    }

    /** A failed entry as a later generation. It names the same parts, since its rejected rows can be corrected. */
    public static LedgerEntry.Builder failedAgain(LedgerEntry entry, FileRef file) {
        return withoutRows(entry, UnitRef.of(file), file)
                .ranges(entry.ranges())
                .firstRejects(entry.firstRejects())
                .checks(entry.checks())
                .statement(entry.statement())
                .codedNotes(entry.codedNotes())
                .failed(entry.failure().orElseThrow());
    }

    public static Failure asking(Question question) {
        return new Failure(
                STAGE,
                Question.REASON,
                question.text().english(),
                question.text(),
                Optional.of(Choices.shortened(question)));
    }

    public static Failure refused() {
        return new Failure(STAGE, "refused", Message.of("commit.left-out"));
    }

    static Successor successor(Version version) {
        return new Successor(
                version.stored().file(),
                version.stored().unit(),
                version.stored().sha256());
    }

    /** Whether a note stands for a doubt, and so ends with it. */
    public static boolean isDoubt(Message note) {
        return note.code().equals("unusual.doubt") || Replacing.resembled(note).isPresent();
    }
}
