package io.landfall.bot.state.file;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the state of its dataset says about one generation of a file.
 *
 * @param version the version that this generation shows
 * @param other the version that replaced it, or that has its content under another name
 * @param next the generation that took its place; 0 if none did
 * @param gone whether its rows count although the file has left the folder
 */
public record Verdict(
        FileStatus status,
        Role role,
        Entry entry,
        Optional<Kept> version,
        Optional<Other> other,
        int next,
        boolean gone) {

    /** What a generation is to its file. */
    public enum Role {
        /** It stands for the file. */
        CURRENT,
        /** It came before the current one. Its version may still count or wait. */
        EARLIER,
        /** It only records a touch, a decision or a question that is over. No list has it. */
        RECORD
    }

    /**
     * Enough of a ledger entry to place it among the others of its file.
     *
     * @param terms equal for two entries that made the same rows of the same bytes
     */
    public record Entry(
            String unit, LedgerEntry.Status status, Place.Outcome outcome, String sha256, String sender, String terms) {
        public static Entry of(LedgerEntry entry) {
            String corrections = entry.corrections().map(KeptCompanion::sha256).orElse("");
            String failure = entry.failure()
                    .filter(why -> why.question().isEmpty())
                    .map(LedgerEntry.Failure::message)
                    .orElse("");
            return new Entry(
                    entry.unit(),
                    entry.status(),
                    Place.Outcome.of(entry),
                    entry.sha256(),
                    entry.sender().orElse(""),
                    FileRef.idOf(
                            entry.sha256(), entry.contractSha256() + corrections + failure + Json.text(entry.rows())));
        }
    }

    /**
     * A version with its state.
     *
     * @param rows how many of its rows count
     * @param gaps why targets lack its rows
     */
    public record Kept(Version version, FileStatus status, long rows, Optional<Other> successor, List<Message> gaps) {
        public Kept {
            gaps = List.copyOf(gaps);
        }

        /** Whether its bytes are still there. */
        public boolean hasOriginal() {
            return version.status() != Decision.Status.ERASED;
        }

        /** Whether a person can make it count again; of an erased one, its next copy. */
        public boolean canBeReinstated() {
            return Set.of(FileStatus.REPLACED, FileStatus.LEFT_OUT, FileStatus.WITHDRAWN)
                    .contains(status);
        }
    }

    /** A version that is named beside a file. Only the owner may see it. */
    public record Other(String version, String fileId, String name) {
        public static Other of(Version version) {
            return new Other(version.id(), version.path(), version.name());
        }
    }

    /** What a person should decide about its version. */
    public Optional<Doubt> doubt() {
        return version.flatMap(kept -> kept.version().decision().doubt());
    }
}
