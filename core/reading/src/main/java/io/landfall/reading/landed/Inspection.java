package io.landfall.reading.landed;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.landed.LandedFile.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What landing found out by reading a file from beginning to end: the proof that it can be read, and the plan to do it.
 *
 * @param charset what its text is written in
 * @param header names of the fields of each record
 * @param entries texts or tables in it
 * @param ranges record-aligned ranges of them
 * @param notes what its sender should read although the file is taken
 * @param companions companions that it brings in itself
 * @param layout how it writes its table; empty if it is read as its contract declares
 * @param parameters what its title lines say
 * @param growth what its contract must get to hold all of its values; landing makes these changes and inspects it again
 */
public record Inspection(
        String charset,
        List<String> header,
        List<Entry> entries,
        List<RecordRange> ranges,
        List<Message> notes,
        List<EntryCompanion> companions,
        Optional<TableLayout> layout,
        Map<String, String> parameters,
        List<Growth> growth) {

    public Inspection {
        header = List.copyOf(header);
        entries = List.copyOf(entries);
        ranges = List.copyOf(ranges);
        notes = List.copyOf(notes);
        companions = List.copyOf(companions);
        parameters = Map.copyOf(parameters);
        growth = List.copyOf(growth);
    }

    /** Of a file that needs no change of its contract. */
    public Inspection(
            String charset,
            List<String> header,
            List<Entry> entries,
            List<RecordRange> ranges,
            List<Message> notes,
            List<EntryCompanion> companions,
            Optional<TableLayout> layout,
            Map<String, String> parameters) {
        this(charset, header, entries, ranges, notes, companions, layout, parameters, List.of());
    }

    public Inspection needing(List<Growth> changes) {
        return new Inspection(charset, header, entries, ranges, notes, companions, layout, parameters, changes);
    }

    public Inspection withNote(Message note) {
        return new Inspection(
                charset,
                header,
                entries,
                ranges,
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                companions,
                layout,
                parameters,
                growth);
    }

    /** The same with some answers in its layout, for questions that only its rows can raise. */
    public Inspection pinning(Map<String, String> answers, Predicate<String> ids) {
        Optional<TableLayout> answered = layout.map(found -> {
            Map<String, String> all = new HashMap<>(answers);
            all.keySet().removeIf(ids.negate());
            found.answers().forEach(all::putIfAbsent);
            return found.withAnswers(all);
        });
        return new Inspection(charset, header, entries, ranges, notes, companions, answered, parameters, growth);
    }

    /** The same with the results of an audit in its layout. */
    public Inspection audited(List<Check> checks, Optional<Statement> statement) {
        return new Inspection(
                charset,
                header,
                entries,
                ranges,
                notes,
                companions,
                layout.map(found -> found.audited(checks, statement)),
                parameters,
                growth);
    }

    /** The same lines under another layout. */
    public Inspection withLayout(TableLayout other) {
        return new Inspection(
                charset, header, entries, ranges, notes, companions, Optional.of(other), parameters, growth);
    }

    public Inspection withRowDigest(String digest) {
        Optional<TableLayout> digested = layout.map(found -> new TableLayout(
                found.format(),
                found.charset(),
                found.tables(),
                found.answers(),
                digest,
                found.checks(),
                found.statement()));
        return new Inspection(charset, header, entries, ranges, notes, companions, digested, parameters, growth);
    }

    /** A companion inside a zip. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record EntryCompanion(Companion companion, String entryName, byte[] content) {}
}
