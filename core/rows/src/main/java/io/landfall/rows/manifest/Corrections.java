package io.landfall.rows.manifest;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.Sha256;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What people have corrected in a file. Every generation that is made from the file's untouched copy takes it up.
 *
 * @param rows what is read in place of the fields of rows, by the row's number and the name of the column; a column
 * that isn't there is empty
 * @param replacements for all rows of the file; they come before those of its contract
 * @param drops rows that are left out
 * @param edits how the rows came to be as they are, the earliest first. Tables of corrections and release 1.1 record none.
 */
public record Corrections(
        NavigableMap<Long, Map<String, String>> rows,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Replacement> replacements,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<Drop> drops,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        List<CellEdit> edits) {
    public static final Corrections NONE = new Corrections(new TreeMap<>(), List.of(), List.of(), List.of());

    public Corrections {
        rows = Collections.unmodifiableNavigableMap(new TreeMap<>(rows));
        replacements = List.copyOf(replacements);
        drops = List.copyOf(drops);
        edits = List.copyOf(edits);
    }

    /**
     * Rows that one command dropped.
     *
     * @param rows their numbers, ascending
     * @param first where the first of them are
     */
    public record Drop(List<Long> rows, List<RowPlace> first, String reason, String by) {
        /** How many places are kept. */
        public static final int MAX_NAMED = 20;

        public Drop {
            rows = rows.stream().sorted().toList();
            first = first.stream().limit(MAX_NAMED).toList();
        }

        private int indexOf(long row) {
            int found = Collections.binarySearch(rows, row);
            return found < 0 ? -found - 1 : found;
        }

        private Message inWords() {
            return Message.of("correction.note.dropped")
                    .with("rows", rows.size())
                    .with("by", by)
                    .with("reason", reason)
                    .with(
                            "lines",
                            Phrases.some(first.stream().map(RowPlace::inWords).toList(), rows.size()));
        }
    }

    /** Reads what was kept for a generation. */
    public static Corrections read(Hdfs hdfs, Optional<KeptCompanion> kept) throws IOException {
        return kept.isEmpty() ? NONE : Json.read(hdfs.readExisting(kept.get().path()), Corrections.class);
    }

    /** Writes them as the companion of a generation; the name says where they came from. */
    public KeptCompanion write(Hdfs hdfs, String path, String name, Instant modified) throws IOException {
        byte[] json = Json.bytes(this);
        hdfs.write(path, json);
        return new KeptCompanion(KeptCompanion.CORRECTIONS, name, path, json.length, modified, Sha256.hex(json));
    }

    /** Writes what a command has made into the folder of the corrected generation, so that they expire with it. */
    public KeptCompanion writeBeside(Hdfs hdfs, LedgerEntry entry, String command, String name) throws IOException {
        String folder = Layout.raw(
                new UnitRef(entry.file().dataset(), entry.unit()),
                LocalDate.ofInstant(entry.modified(), ZoneOffset.UTC));
        return write(
                hdfs, folder + "/corrections-" + FileRef.idOf("command", command) + ".json", name, entry.modified());
    }

    /** These and others; where both have a row, the others count. */
    public Corrections with(Map<Long, Map<String, String>> others) {
        NavigableMap<Long, Map<String, String>> both = new TreeMap<>(rows);
        both.putAll(others);
        return new Corrections(both, replacements, drops, edits);
    }

    public Corrections with(Replacement replacement) {
        return new Corrections(
                rows,
                Stream.concat(replacements.stream(), Stream.of(replacement)).toList(),
                drops,
                edits);
    }

    /** With more dropped rows. */
    public Corrections with(Drop drop) {
        return new Corrections(
                rows,
                replacements,
                Stream.concat(drops.stream(), Stream.of(drop)).toList(),
                edits);
    }

    /** With further edits, and without the texts of rows that are as in the file again. */
    public Corrections after(List<CellEdit> more, Set<Long> restored) {
        NavigableMap<Long, Map<String, String>> left = new TreeMap<>(rows);
        left.keySet().removeAll(restored);
        return new Corrections(
                left,
                replacements,
                drops,
                Stream.concat(edits.stream(), more.stream()).toList());
    }

    /** Without the texts and the edits of some rows. */
    public Corrections without(Set<Long> numbers) {
        return new Corrections(
                after(List.of(), numbers).rows,
                replacements,
                drops,
                edits.stream().filter(edit -> !numbers.contains(edit.row())).toList());
    }

    public Map<Long, List<CellEdit>> editsByRow() {
        return edits.stream().collect(Collectors.groupingBy(CellEdit::row));
    }

    /** The corrected rows for which someone gave a reason, as stored rows need one. */
    public Set<Long> rowsWithReason() {
        return edits.stream()
                .filter(edit -> !edit.author().reason().isEmpty() && rows.containsKey(edit.row()))
                .map(CellEdit::row)
                .collect(Collectors.toSet());
    }

    private long cells() {
        Map<Long, List<CellEdit>> byRow = editsByRow();
        long cells = 0;
        for (long row : rows.keySet()) {
            Map<String, Boolean> undone = new HashMap<>();
            byRow.getOrDefault(row, List.of()).forEach(edit -> undone.put(edit.column(), edit.undoes()));
            cells += Math.max(1, Collections.frequency(undone.values(), false));
        }
        return cells;
    }

    /** Which of some successive rows are dropped, counted from the first of them. */
    public BitSet dropped(long firstRow, long count) {
        BitSet dropped = new BitSet();
        for (Drop drop : drops) {
            drop.rows()
                    .subList(drop.indexOf(firstRow), drop.indexOf(firstRow + count))
                    .forEach(row -> dropped.set((int) (row - firstRow)));
        }
        return dropped;
    }

    /** The replacements that hold for the file, in the order in which they are tried. */
    public List<Replacement> replacementsUnder(DatasetContract contract) {
        return replacements.isEmpty()
                ? contract.reading().replacements()
                : Stream.concat(replacements.stream(), contract.reading().replacements().stream())
                        .toList();
    }

    /**
     * Says in what the stored rows differ from the file.
     *
     * @param replaced numbers of cells, by the index in {@link #replacementsUnder}
     */
    public List<Message> notes(DatasetContract contract, Map<Integer, Long> replaced) {
        List<Message> notes = new ArrayList<>();
        List<Replacement> all = replacementsUnder(contract);
        new TreeMap<>(replaced).forEach((index, cells) -> {
            Replacement made = all.get(index);
            notes.add(Message.of("correction.note.replaced")
                    .with("replacement", made.inWords(contract.titleOf(made.column())))
                    .with("rows", cells));
        });
        if (!rows.isEmpty()) {
            notes.add(Message.of("correction.note.edited").with("rows", rows.size()));
        }
        if (cells() > rows.size()) {
            notes.add(Message.of("cell.count").with("cells", cells()));
        }
        drops.forEach(drop -> notes.add(drop.inWords()));
        return notes;
    }
}
