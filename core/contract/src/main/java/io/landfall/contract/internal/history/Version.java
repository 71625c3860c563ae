package io.landfall.contract.internal.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * One content of a file: its bytes, the rows made of them, and people's corrections. Correcting or processing it again gives it
 * other {@link Stored} rows and keeps its id. Several versions of one path can count together.
 *
 * @param id the key of the generation that brought it first
 * @param path the file id of the path where it was seen last; it changes with a rename
 * @param name that path for people; external text
 * @param modified the time of modification with which it was first seen
 */
public record Version(
        String id, String path, String name, Instant modified, Stored stored, Facts facts, Decision decision) {
    /** The order of the edits of one file. */
    public static final Comparator<Version> BY_TURN = Comparator.comparingInt(
                    (Version version) -> version.decision.turn())
            .thenComparing(Version::modified)
            .thenComparingLong(version -> version.stored.file().generation());

    /**
     * Where its rows are: in the curated parts that the ledger entry of this generation names, whatever the status of that entry.
     *
     * @param file gives {@code _file_id} and {@code _generation} of the rows
     * @param unit the id of the unit whose ledger file has the entry
     * @param variant what else makes the rows, such as companions; equal bytes with another variant are another content
     * @param contract SHA-256 of the contract that made the rows
     * @param corrections SHA-256 of the corrections; empty if there are none
     * @param unusual whether the entry says that the file looks unusual
     * @param filtered whether the entry has the step {@link #FILTER}
     */
    public record Stored(
            FileRef file,
            String unit,
            String sha256,
            String variant,
            String contract,
            String corrections,
            long rows,
            long rejected,
            Instant sealedAt,
            boolean unusual,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean filtered) {
        /** The step of a file whose formulas have conditions in a sum or a mean. Releases up to 1.3 did not apply them. */
        public static final String FILTER = "conditions";

        /** Thousands of versions share these texts, and each process holds all versions. */
        public Stored {
            unit = unit.intern();
            contract = contract.intern();
        }

        public static Stored of(LedgerEntry entry) {
            Optional<KeptCompanion> corrections = entry.corrections();
            String companions = entry.companions().stream()
                    .filter(companion -> !corrections.equals(Optional.of(companion)))
                    .map(KeptCompanion::sha256)
                    .sorted()
                    .collect(Collectors.joining());
            return new Stored(
                    entry.file(),
                    entry.unit(),
                    entry.sha256(),
                    companions,
                    entry.contractSha256(),
                    corrections.map(KeptCompanion::sha256).orElse(""),
                    entry.rows().stored(),
                    entry.rows().quarantined(),
                    entry.sealedAt(),
                    !Unusual.of(entry).isEmpty(),
                    entry.steps().contains(FILTER));
        }
    }

    /**
     * What a version is about, under the contract of the state.
     *
     * @param sender the id of its sender; empty if that is unknown
     * @param date what it is "as of"; empty if the time of modification stands for it
     * @param delivery its values in the columns of {@code landfall.delivery}
     * @param recorded the times in UTC of a run that counts them since 1970; files are not compared by them
     * @param seconds from the earliest to the latest time of a run; 1.2 did not note it
     */
    public record Facts(
            String sender,
            Optional<Span> span,
            Optional<LocalDateTime> date,
            Optional<DeliveryValues> delivery,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Span> recorded,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Double> seconds) {
        /** Of a file that is no run. */
        public Facts(
                String sender, Optional<Span> span, Optional<LocalDateTime> date, Optional<DeliveryValues> delivery) {
            this(sender, span, date, delivery, Optional.empty(), Optional.empty());
        }

        public static Facts ofSender(String sender) {
            return new Facts(sender, Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /**
     * What identifies a delivery.
     *
     * @param hash of the distinct values, without the time column
     * @param many whether there are 16 or more of them, which is too many to identify a file
     * @param period of the time column
     */
    public record DeliveryValues(long hash, boolean many, Optional<Span> period) {}

    /** The version that an entry brings, before it is compared with others. */
    public static Version of(LedgerEntry entry, Facts facts) {
        FileRef file = entry.file();
        String id = file.key();
        return new Version(
                id, file.fileId(), file.name(), entry.modified(), Stored.of(entry), facts, Decision.first(id));
    }

    public Decision.Status status() {
        return decision.status();
    }

    public String sender() {
        return facts.sender();
    }

    /** Its date, or else its time of modification in a zone. */
    public LocalDateTime date(ZoneId zone) {
        return facts.date().orElseGet(() -> LocalDateTime.ofInstant(modified, zone));
    }

    /** Tests its span of time against that of another version; empty if one of them has none. */
    public Optional<Boolean> spans(Version other, BiPredicate<Span, Span> test) {
        return facts.span().flatMap(own -> other.facts.span().map(theirs -> test.test(own, theirs)));
    }

    /** False only if both have spans of time, and these lie apart. */
    public boolean mayShareTime(Version other) {
        return spans(other, Span::overlaps).orElse(true);
    }

    public Version with(Decision other) {
        return new Version(id, path, name, modified, stored, facts, other);
    }

    public Version with(Stored rows, Facts about) {
        return new Version(id, path, name, modified, rows, about, decision);
    }

    /** Whether it came from correcting another version or processing that again, and had to wait beside it. */
    public boolean rereads(Version other) {
        return !id.equals(other.id)
                && path.equals(other.path)
                && modified.equals(other.modified)
                && stored.sha256().equals(other.stored.sha256())
                && stored.variant().equals(other.stored.variant());
    }

    /** With a turn after those of other versions. */
    public Version after(List<Version> others) {
        return with(decision.withTurn(others.stream()
                .filter(other -> !other.id.equals(id))
                .mapToInt(other -> other.decision.turn() + 1)
                .reduce(decision.turn(), Math::max)));
    }

    /** The same version at the path of a file. */
    public Version movedTo(FileRef file) {
        return new Version(id, file.fileId(), file.name(), modified, stored, facts, decision);
    }
}
