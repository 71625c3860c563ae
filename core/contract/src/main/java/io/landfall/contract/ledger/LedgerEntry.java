package io.landfall.contract.ledger;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.text.UntrustedText;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What became of one generation of a file, with proof. Written once, never changed; a newer generation of the same file
 * supersedes it. A file's rows count by its newest entry with status {@link Status#SEALED}, unless a newer one withdraws
 * it. Made by a {@link Builder}. Only the entries of a withdrawn file change: they lose what was read from it.
 *
 * @param file which file and generation
 * @param unit id of the unit of work that it was sealed with, whose ledger file holds this entry
 * @param status whether its rows count
 * @param failure why it failed; empty when sealed
 * @param bytes length of the raw file
 * @param modified when the file was last changed, by the inbox
 * @param sha256 of the raw file, in hex
 * @param contractVersion version of the contract that it was judged by
 * @param contractSha256 identity of that contract
 * @param raw where its untouched bytes lie; of a duplicate those of the file that it repeats; empty if none are kept
 * @param rows all rows
 * @param rejectsByRule quarantined rows by the first rule that each broke, such as {@code temp_max:maximum}
 * @param firstRejects the first quarantined rows of a sealed file, at most three
 * @param ranges results of all ranges, in order, with their parts
 * @param steps names of the preprocessing steps that its rows went through
 * @param timings when each stage was done: arrived, landed, sealed
 * @param supersedes the generation whose rows stop counting
 * @param notes what its sender should read although nothing failed
 * @param companions files that came with it
 * @param parameters values of its companions by {@code <companion>.<key>}, sorted by that name; external text
 * @param duplicateOf generation ({@code <fileId>-g<generation>}) that holds the same content, of a duplicate
 * @param codedNotes the notes for any language
 * @param layout how the file writes its table; empty if it was read as its contract declares
 * @param answers what people answered for this content of the file, by the ids of the questions
 * @param sender the name of its sender, if that is known
 * @param replaces the entries that end the files which this one replaces; they hold as soon as this entry is written
 * @param replacedBy the file that counts in its place, if that is why it is withdrawn
 * @param checks of the rows that it stores; a kind that is absent was not checked
 * @param statement what became of its lines and amounts; empty if it was not audited
 */
public record LedgerEntry(
        FileRef file,
        String unit,
        Status status,
        Optional<Failure> failure,
        long bytes,
        Instant modified,
        String sha256,
        String contractVersion,
        String contractSha256,
        Optional<RawCopy> raw,
        RowCounts rows,
        Map<String, Long> rejectsByRule,
        List<RejectedLine> firstRejects,
        List<RangeResult> ranges,
        List<String> steps,
        Map<String, Instant> timings,
        Optional<Integer> supersedes,
        List<String> notes,
        List<KeptCompanion> companions,
        Map<String, String> parameters,
        Optional<String> duplicateOf,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Message> codedNotes,

        Optional<TableLayout> layout,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        Map<String, String> answers,

        Optional<String> sender,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<LedgerEntry> replaces,

        Optional<Successor> replacedBy,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Check> checks,

        Optional<Statement> statement)
        implements FileOutcome, FileParts {
    /** Key of the time in {@link #timings()} when the file was found to be complete in the inbox. */
    public static final String ARRIVED = "arrived";

    /** Key of the time when its copy was complete on HDFS; absent if it failed before. */
    public static final String LANDED = "landed";

    /** Key of the time when this entry was written. */
    public static final String SEALED = "sealed";

    public LedgerEntry {
        rejectsByRule = Map.copyOf(rejectsByRule);
        firstRejects = List.copyOf(firstRejects);
        ranges = List.copyOf(ranges);
        steps = List.copyOf(steps);
        replaces = List.copyOf(replaces);
        checks = List.copyOf(checks);
        answers = Map.copyOf(answers);
        timings = Map.copyOf(timings);
        notes = notes.stream().map(UntrustedText::message).toList();
        codedNotes = Message.beside(codedNotes, notes);
        companions = List.copyOf(companions);
        parameters = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(parameters)));
    }

    /** Without a statement. */
    public LedgerEntry(
            FileRef file,
            String unit,
            Status status,
            Optional<Failure> failure,
            long bytes,
            Instant modified,
            String sha256,
            String contractVersion,
            String contractSha256,
            Optional<RawCopy> raw,
            RowCounts rows,
            Map<String, Long> rejectsByRule,
            List<RejectedLine> firstRejects,
            List<RangeResult> ranges,
            List<String> steps,
            Map<String, Instant> timings,
            Optional<Integer> supersedes,
            List<String> notes,
            List<KeptCompanion> companions,
            Map<String, String> parameters,
            Optional<String> duplicateOf,
            List<Message> codedNotes,
            Optional<TableLayout> layout,
            Map<String, String> answers,
            Optional<String> sender,
            List<LedgerEntry> replaces,
            Optional<Successor> replacedBy,
            List<Check> checks) {
        this(
                file,
                unit,
                status,
                failure,
                bytes,
                modified,
                sha256,
                contractVersion,
                contractSha256,
                raw,
                rows,
                rejectsByRule,
                firstRejects,
                ranges,
                steps,
                timings,
                supersedes,
                notes,
                companions,
                parameters,
                duplicateOf,
                codedNotes,
                layout,
                answers,
                sender,
                replaces,
                replacedBy,
                checks,
                Optional.empty());
    }

    /** Without checks. */
    public LedgerEntry(
            FileRef file,
            String unit,
            Status status,
            Optional<Failure> failure,
            long bytes,
            Instant modified,
            String sha256,
            String contractVersion,
            String contractSha256,
            Optional<RawCopy> raw,
            RowCounts rows,
            Map<String, Long> rejectsByRule,
            List<RejectedLine> firstRejects,
            List<RangeResult> ranges,
            List<String> steps,
            Map<String, Instant> timings,
            Optional<Integer> supersedes,
            List<String> notes,
            List<KeptCompanion> companions,
            Map<String, String> parameters,
            Optional<String> duplicateOf,
            List<Message> codedNotes,
            Optional<TableLayout> layout,
            Map<String, String> answers,
            Optional<String> sender,
            List<LedgerEntry> replaces,
            Optional<Successor> replacedBy) {
        this(
                file,
                unit,
                status,
                failure,
                bytes,
                modified,
                sha256,
                contractVersion,
                contractSha256,
                raw,
                rows,
                rejectsByRule,
                firstRejects,
                ranges,
                steps,
                timings,
                supersedes,
                notes,
                companions,
                parameters,
                duplicateOf,
                codedNotes,
                layout,
                answers,
                sender,
                replaces,
                replacedBy,
                List.of());
    }

    /** For programs that write text without codes. */
    public LedgerEntry(
            FileRef file,
            String unit,
            Status status,
            Optional<Failure> failure,
            long bytes,
            Instant modified,
            String sha256,
            String contractVersion,
            String contractSha256,
            Optional<RawCopy> raw,
            RowCounts rows,
            Map<String, Long> rejectsByRule,
            List<RejectedLine> firstRejects,
            List<RangeResult> ranges,
            List<String> steps,
            Map<String, Instant> timings,
            Optional<Integer> supersedes,
            List<String> notes,
            List<KeptCompanion> companions,
            Map<String, String> parameters,
            Optional<String> duplicateOf) {
        this(
                file,
                unit,
                status,
                failure,
                bytes,
                modified,
                sha256,
                contractVersion,
                contractSha256,
                raw,
                rows,
                rejectsByRule,
                firstRejects,
                ranges,
                steps,
                timings,
                supersedes,
                notes,
                companions,
                parameters,
                duplicateOf,
                List.of(),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /** Whether a generation's rows count. */
    public enum Status {
        /** All rows are accounted for. */
        SEALED,
        /** The file as a whole could not be processed; none of its rows count. */
        FAILED,
        /** Its very content was stored before; nothing of it is stored again, and what was stored counts on. */
        DUPLICATE,
        /** It corrected rejected rows of other files, and has no rows of its own. */
        CORRECTION,
        /** The file should not have come, or another replaced it: no older generation counts. */
        WITHDRAWN;

        /** Whether the rows of the file count by this entry or by none that is older. */
        public boolean decides() {
            return this == SEALED || this == WITHDRAWN;
        }
    }

    /**
     * Why a file failed.
     *
     * @param stage the stage that refused it
     * @param reason a short word for programs, such as {@code missing-columns}
     * @param message what its sender should read, in English
     * @param coded the same for any language
     * @param question what the file waits for, if the reason is {@link Question#REASON}
     */
    public record Failure(String stage, String reason, String message, Message coded, Optional<Question> question) {

        /** Shortens the message. */
        public Failure {
            message = UntrustedText.message(message);
            coded = coded.beside(message);
        }

        /** A failure that no answer ends. */
        public Failure(String stage, String reason, String message, Message coded) {
            this(stage, reason, message, coded, Optional.empty());
        }

        /** Takes the English text from the message. */
        public Failure(String stage, String reason, Message message) {
            this(stage, reason, message.english(), message);
        }

        /** For programs that write text without codes. */
        public Failure(String stage, String reason, String message) {
            this(stage, reason, message, Message.NONE);
        }
    }

    /** Where this entry stands below the HDFS root. */
    public String path() {
        return Layout.ledger(new UnitRef(file.dataset(), unit));
    }

    /** All parts of a kind, in the order of the ranges, each once with the rows of this file. */
    @Override
    public List<Part> parts(Part.Kind kind) {
        Map<String, Part> parts = new LinkedHashMap<>();
        ranges.stream()
                .flatMap(range -> range.parts().stream())
                .filter(part -> part.kind() == kind)
                .forEach(part -> parts.merge(part.path(), part, Part::plus));
        return List.copyOf(parts.values());
    }

    /** When the file was complete in the inbox; if that is not known, when it was last changed. */
    @Override
    public Instant arrivedAt() {
        return timings.getOrDefault(ARRIVED, modified);
    }

    /** When this entry was written. */
    @Override
    public Instant sealedAt() {
        return timings.getOrDefault(SEALED, Instant.EPOCH);
    }

    /** The same entry without copies, parts and anything else that was read from the file. */
    public LedgerEntry erased() {
        List<RangeResult> counts = ranges.stream().map(RangeResult::erased).toList();
        Optional<Failure> why =
                failure.map(known -> new Failure(known.stage(), known.reason(), Message.of("file.erased")));
        return with(why, Optional.empty(), counts, List.of(), List.of(), KeptCompanion.seen(companions), Map.of());
    }

    /** The same entry after some parts were written anew. */
    public LedgerEntry withLengths(Map<String, Long> bytesByPath) {
        List<RangeResult> changed =
                ranges.stream().map(range -> range.withLengths(bytesByPath)).toList();
        return with(failure, raw, changed, firstRejects, notes, companions, parameters);
    }

    private LedgerEntry with(
            Optional<Failure> why,
            Optional<RawCopy> copy,
            List<RangeResult> results,
            List<RejectedLine> rejects,
            List<String> texts,
            List<KeptCompanion> kept,
            Map<String, String> values) {
        return new LedgerEntry(
                file,
                unit,
                status,
                why,
                bytes,
                modified,
                sha256,
                contractVersion,
                contractSha256,
                copy,
                rows,
                rejectsByRule,
                rejects,
                results,
                steps,
                timings,
                supersedes,
                texts,
                kept,
                values,
                duplicateOf,
                texts.isEmpty() ? List.of() : codedNotes,
                copy.isPresent() ? layout : Optional.empty(),
                copy.isPresent() ? answers : Map.of(),
                sender,
                replaces,
                replacedBy,
                copy.isPresent() ? checks : List.of(),
                statement.filter(any -> copy.isPresent()));
    }

    /** What this generation was closed with. The file waits for the answer as long as it has no newer generation. */
    @Override
    public Optional<Question> question() {
        return failure.flatMap(Failure::question);
    }

    /** Its own answers, and the lasting ones that its layout depends on. */
    public Map<String, String> allAnswers() {
        Map<String, String> all = new TreeMap<>(answers);
        layout.ifPresent(found -> all.putAll(found.answers()));
        return all;
    }

    /** The corrections that its rows were processed with, if there are any. */
    public Optional<KeptCompanion> corrections() {
        return KeptCompanion.corrections(companions);
    }

    /** Begins the entry of a file that is sealed, unless something else is said. */
    public static Builder of(UnitRef unit, FileRef file) {
        return new Builder(unit, file);
    }

    /** Collects what is known of a generation. What is not said is empty. */
    public static final class Builder {
        private final UnitRef unit;
        private final FileRef file;
        private Status status = Status.SEALED;
        private Optional<Failure> failure = Optional.empty();
        private long bytes;
        private Instant modified = Instant.EPOCH;
        private String sha256 = "";
        private String contractVersion = "";
        private String contractSha256 = "";
        private Optional<RawCopy> raw = Optional.empty();
        private RowCounts rows = RowCounts.NONE;
        private final Map<String, Long> rejectsByRule = new TreeMap<>();
        private List<RejectedLine> firstRejects = List.of();
        private List<RangeResult> ranges = List.of();
        private List<String> steps = List.of();
        private final Map<String, Instant> timings = new TreeMap<>();
        private Optional<Integer> supersedes = Optional.empty();
        private List<Message> notes = List.of();
        private List<KeptCompanion> companions = List.of();
        private Map<String, String> parameters = Map.of();
        private Optional<String> duplicateOf = Optional.empty();
        private Optional<TableLayout> layout = Optional.empty();
        private Map<String, String> answers = Map.of();
        private Optional<String> sender = Optional.empty();
        private List<LedgerEntry> replaces = List.of();
        private Optional<Successor> replacedBy = Optional.empty();
        private List<Check> checks = List.of();
        private Optional<Statement> statement = Optional.empty();

        private Builder(UnitRef unit, FileRef file) {
            this.unit = unit;
            this.file = file;
        }

        /** It failed: none of its rows count. */
        public Builder failed(Failure why) {
            status = Status.FAILED;
            failure = Optional.of(why);
            return this;
        }

        /** Its content was stored before, by this generation. */
        public Builder duplicateOf(String key) {
            status = Status.DUPLICATE;
            duplicateOf = Optional.of(key);
            return this;
        }

        /** It corrected rejected rows of other files. */
        public Builder correction() {
            status = Status.CORRECTION;
            return this;
        }

        /** It withdraws all older generations. */
        public Builder withdrawn() {
            status = Status.WITHDRAWN;
            return this;
        }

        /** The file's length and time of change, by the inbox. */
        public Builder version(long length, Instant changed) {
            bytes = length;
            modified = changed;
            return this;
        }

        /** Where its untouched bytes lie, and their SHA-256 in hex; both may be unknown. */
        public Builder content(Optional<RawCopy> copy, String hash) {
            raw = copy;
            sha256 = hash;
            return this;
        }

        /** The contract that it was judged by. */
        public Builder contract(String version, String hash) {
            contractVersion = version;
            contractSha256 = hash;
            return this;
        }

        /** What became of its ranges, in their order; rows and rejects are their sums. */
        public Builder ranges(List<RangeResult> results) {
            ranges = results;
            rows = RowCounts.NONE;
            rejectsByRule.clear();
            for (RangeResult result : results) {
                rows = rows.plus(result.rows());
                result.rejectsByRule().forEach((rule, count) -> rejectsByRule.merge(rule, count, Long::sum));
            }
            return this;
        }

        /** How the file writes its table. */
        public Builder layout(Optional<TableLayout> found) {
            layout = found.map(TableLayout::withoutChecks);
            return this;
        }

        public Builder checks(List<Check> results) {
            checks = results;
            return this;
        }

        /** What became of its lines and amounts. */
        public Builder statement(Optional<Statement> audited) {
            statement = audited;
            return this;
        }

        /** What people answered for it. */
        public Builder answers(Map<String, String> given) {
            answers = given;
            return this;
        }

        /** It takes the place of the files that these entries end. */
        public Builder replaces(List<LedgerEntry> ended) {
            replaces = ended;
            return this;
        }

        /** Neither it nor an older generation counts, since another file does. */
        public Builder replacedBy(Successor other) {
            replacedBy = Optional.of(other);
            notes = List.of(
                    Message.of("replace.replaced").with("file", other.file().name()));
            return firstRejects(List.of()).ranges(List.of()).withdrawn();
        }

        /** Who sent it. */
        public Builder sender(Optional<String> name) {
            sender = name;
            return this;
        }

        public Builder firstRejects(List<RejectedLine> rows) {
            firstRejects = rows;
            return this;
        }

        /** Names of the preprocessing steps. */
        public Builder steps(List<String> names) {
            steps = names;
            return this;
        }

        public Builder time(String stage, Instant done) {
            timings.put(stage, done);
            return this;
        }

        /** The generation whose rows stop counting. */
        public Builder supersedes(Optional<Integer> generation) {
            supersedes = generation;
            return this;
        }

        /** What its sender should read. */
        public Builder codedNotes(List<Message> messages) {
            notes = messages;
            return this;
        }

        /** What its sender should read, as text without codes. */
        public Builder notes(List<String> texts) {
            return codedNotes(texts.stream().map(Message::uncoded).toList());
        }

        /** What came with it, and the values in it. */
        public Builder companions(List<KeptCompanion> kept, Map<String, String> values) {
            companions = kept;
            parameters = values;
            return this;
        }

        /** Whether its rows are going to count. */
        public boolean isSealed() {
            return status == Status.SEALED;
        }

        /** Sum of the rows of all ranges. */
        public RowCounts rows() {
            return rows;
        }

        public LedgerEntry build() {
            return new LedgerEntry(
                    file,
                    unit.id(),
                    status,
                    failure,
                    bytes,
                    modified,
                    sha256,
                    contractVersion,
                    contractSha256,
                    raw,
                    rows,
                    rejectsByRule,
                    firstRejects,
                    ranges,
                    steps,
                    timings,
                    supersedes,
                    Message.inEnglish(notes),
                    companions,
                    parameters,
                    duplicateOf,
                    notes,
                    layout,
                    answers,
                    sender,
                    replaces,
                    replacedBy,
                    checks,
                    statement);
        }
    }
}
