package io.landfall.reading.landed;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.csv.RecordRange;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What landing found out about a file of a unit.
 *
 * @param file the generation
 * @param bytes length
 * @param modified time of last change, by the inbox
 * @param arrivedAt when it was first found to be complete; the same of every generation that a reprocess makes
 * @param sha256 in hex; empty if it could not be read
 * @param raw where its untouched bytes lie; of a duplicate those of the file that it repeats; empty if none are kept
 * @param failure why it can't be processed
 * @param duplicateOf key of the generation that holds the same content, if the contract doesn't want it twice
 * @param charset what text is written in, declared or found out
 * @param header names of the fields of each record
 * @param entries the texts or tables in it, in order; one unless it is a zip
 * @param ranges record-aligned, in order; of each entry from its start to its end without a gap
 * @param notes what its sender should read
 * @param companions what came with it
 * @param parameters values of its companions by {@code <companion>.<key>}
 * @param codedNotes the notes for any language
 * @param layout how it writes its table; empty if it is read as its contract declares
 * @param sender the name of its sender, if that is known
 */
public record LandedFile(
        FileRef file,
        long bytes,
        Instant modified,
        Instant arrivedAt,
        String sha256,
        Optional<RawCopy> raw,
        Optional<Failure> failure,
        Optional<String> duplicateOf,
        String charset,
        List<String> header,
        List<Entry> entries,
        List<RecordRange> ranges,
        List<String> notes,
        List<KeptCompanion> companions,
        Map<String, String> parameters,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<Message> codedNotes,

        Optional<TableLayout> layout,
        Optional<String> sender) {
    public LandedFile {
        header = List.copyOf(header);
        entries = List.copyOf(entries);
        ranges = List.copyOf(ranges);
        notes = List.copyOf(notes);
        companions = List.copyOf(companions);
        parameters = Map.copyOf(parameters);
        codedNotes = Message.beside(codedNotes, notes);
    }

    /** Takes the English notes from the messages. */
    public LandedFile(
            FileRef file,
            long bytes,
            Instant modified,
            Instant arrivedAt,
            String sha256,
            Optional<RawCopy> raw,
            Optional<Failure> failure,
            Optional<String> duplicateOf,
            String charset,
            List<String> header,
            List<Entry> entries,
            List<RecordRange> ranges,
            List<Message> notes,
            List<KeptCompanion> companions,
            Map<String, String> parameters) {
        this(
                file,
                bytes,
                modified,
                arrivedAt,
                sha256,
                raw,
                failure,
                duplicateOf,
                charset,
                header,
                entries,
                ranges,
                Message.inEnglish(notes),
                companions,
                parameters,
                notes,
                Optional.empty(),
                Optional.empty());
    }

    /**
     * One text or table of the file.
     *
     * @param number its place in the container, from 0
     * @param name its name in the container; external text, empty if there is none
     * @param seekable whether its bytes are the file's own, so that a range can be read from its first byte
     * @param start first byte of its rows, behind the header
     * @param end byte after its rows; of formats that are no text the number of records
     */
    public record Entry(int number, String name, boolean seekable, long start, long end) {}

    /** Corrected rows of it, if there are any. */
    public Optional<KeptCompanion> corrections() {
        return KeptCompanion.corrections(companions);
    }

    /** Whether its rows are to be processed. */
    public boolean goesOn() {
        return failure.isEmpty() && duplicateOf.isEmpty();
    }

    /** The charset in which text reaches parsing: what can't be cut at line breaks is read as UTF-8. */
    public String textCharset() {
        return charset.toUpperCase(Locale.ROOT).startsWith("UTF-16") ? "UTF-8" : charset;
    }

    /** The year in which the file arrived, which decides on the century of two-digit years. */
    public int arrivalYear() {
        return arrivedAt.atOffset(ZoneOffset.UTC).getYear();
    }

    public LandedFile withHeader(List<String> names) {
        return with(names, codedNotes, companions, parameters, layout);
    }

    /** The same file with the layout that an inspection found, and with the parameters from its title lines. */
    public LandedFile withLayoutOf(Inspection inspection) {
        Map<String, String> all = new HashMap<>(inspection.parameters());
        all.putAll(parameters);
        return with(header, codedNotes, companions, all, inspection.layout());
    }

    public LandedFile withSender(Optional<String> name) {
        return new LandedFile(
                file,
                bytes,
                modified,
                arrivedAt,
                sha256,
                raw,
                failure,
                duplicateOf,
                charset,
                header,
                entries,
                ranges,
                notes,
                companions,
                parameters,
                codedNotes,
                layout,
                name);
    }

    /** The same without what was read from the file and its companions, but for its header. */
    public LandedFile erased() {
        Optional<Failure> why =
                failure.map(known -> new Failure(known.stage(), known.reason(), Message.of("file.erased")));
        return new LandedFile(
                file,
                bytes,
                modified,
                arrivedAt,
                sha256,
                raw,
                why,
                duplicateOf,
                charset,
                header,
                entries,
                ranges,
                List.of(),
                KeptCompanion.seen(companions),
                Map.of());
    }

    private LandedFile with(
            List<String> names,
            List<Message> texts,
            List<KeptCompanion> kept,
            Map<String, String> values,
            Optional<TableLayout> found) {
        return new LandedFile(
                file,
                bytes,
                modified,
                arrivedAt,
                sha256,
                raw,
                failure,
                duplicateOf,
                charset,
                names,
                entries,
                ranges,
                Message.inEnglish(texts),
                kept,
                values,
                texts,
                found,
                sender);
    }
}
