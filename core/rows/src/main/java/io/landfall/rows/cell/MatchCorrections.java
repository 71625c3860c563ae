package io.landfall.rows.cell;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the corrected records of a version in another one. Positions are never used. Two records are the same if all their
 * values are equal and both files have equally many of those, or if they have one key and differ in one uncorrected cell.
 */
public final class MatchCorrections {
    private final Version version;
    private final FileRecords before;
    private final FileRecords after;
    private final List<String> columns;
    private final List<String> key;
    private final Map<Long, List<CellEdit>> edits;

    /** The records of one file that resemble a corrected one. */
    private record Alike(
            Map<List<String>, List<FileRecord>> original,
            Map<List<String>, List<FileRecord>> read,
            Map<List<String>, List<FileRecord>> byKey,
            Map<List<String>, List<FileRecord>> byRest) {}

    /** Takes the corrected version, its records, and those of the other one. */
    public MatchCorrections(Version version, FileRecords before, FileRecords after, List<String> key) {
        this.version = version;
        this.before = before;
        this.after = after;
        this.columns = before.contract().columns().stream()
                .map(Column::name)
                .filter(name -> after.contract().indexOf(name) >= 0)
                .toList();
        this.key = columns.containsAll(key) ? key : List.of();
        this.edits = before.corrections().editsByRow();
    }

    /** Reads both files. */
    public List<CorrectedRow> find() throws IOException {
        List<FileRecord> corrected = before.at(before.corrections().rows().navigableKeySet());
        Set<Long> reasoned = before.corrections().rowsWithReason();
        Alike old = alike(before, corrected);
        Alike now = alike(after, corrected);
        List<CorrectedRow> found = new ArrayList<>();
        for (FileRecord record : corrected) {
            Optional<FileRecord> byKey = only(now.byKey(), keyOf(record))
                    .filter(any -> only(old.byKey(), keyOf(record)).isPresent());
            boolean isKept = at(now.read(), read(record)).size()
                            >= at(old.read(), read(record)).size()
                    || byKey.filter(other -> agree(record, other)).isPresent();
            List<FileRecord> twins = at(old.original(), original(record));
            List<FileRecord> theirs = at(now.original(), original(record));
            Optional<FileRecord> same = twins.size() == theirs.size()
                    ? Optional.of(theirs.get(place(record, twins)))
                    : byKey.filter(other -> isUpdateOf(record, other));
            // A row that equals the corrected one proves nothing while the uncorrected one is still there.
            isKept = same.map(other -> agree(record, other)).orElse(isKept && theirs.size() < twins.size());
            List<String> rest = rest(record, record.correctedColumns());
            Optional<FileRecord> likely = same.or(() -> byKey.filter(any -> hasOwnKey(record)))
                    .or(() -> only(old.byRest(), rest).flatMap(any -> only(now.byRest(), rest)));
            found.add(new CorrectedRow(
                    record.number(),
                    record.place(),
                    reasoned.contains(record.number()),
                    isKept,
                    carry(
                            record,
                            isKept
                                    ? Optional.empty()
                                    : same.filter(other -> other.corrected().isEmpty())),
                    carry(record, isKept ? Optional.empty() : likely)));
        }
        return found;
    }

    private Alike alike(FileRecords file, List<FileRecord> corrected) throws IOException {
        Alike alike = new Alike(new HashMap<>(), new HashMap<>(), new HashMap<>(), new HashMap<>());
        Set<List<String>> masks = new HashSet<>();
        for (FileRecord record : corrected) {
            alike.original().put(original(record), new ArrayList<>());
            alike.read().put(read(record), new ArrayList<>());
            if (!key.isEmpty()) {
                alike.byKey().put(keyOf(record), new ArrayList<>());
            } else if (!record.correctedColumns().containsAll(columns)) {
                masks.add(record.correctedColumns());
                alike.byRest().put(rest(record, record.correctedColumns()), new ArrayList<>());
            }
        }
        // Most records are ruled out by their first value, without parsing the others.
        Map<String, Set<String>> wanted = new LinkedHashMap<>();
        for (String column : key.isEmpty() ? columns : key) {
            wanted.put(
                    column,
                    corrected.stream()
                            .flatMap(record -> Stream.of(record.value(column), record.originalValue(column)))
                            .collect(Collectors.toSet()));
        }
        masks.forEach(mask -> mask.forEach(wanted::remove));
        file.each(record -> {
            if (!record.corrected().isEmpty()
                    || wanted.entrySet().stream()
                            .allMatch(each -> each.getValue().contains(record.value(each.getKey())))) {
                at(alike.original(), original(record)).add(record);
                at(alike.read(), read(record)).add(record);
                at(alike.byKey(), keyOf(record)).add(record);
                masks.forEach(mask -> at(alike.byRest(), rest(record, mask)).add(record));
            }
        });
        return alike;
    }

    private static List<FileRecord> at(Map<List<String>, List<FileRecord>> records, List<String> values) {
        return records.getOrDefault(values, new ArrayList<>());
    }

    private static Optional<FileRecord> only(Map<List<String>, List<FileRecord>> records, List<String> values) {
        return Optional.of(at(records, values))
                .filter(found -> found.size() == 1)
                .map(found -> found.get(0));
    }

    private static int place(FileRecord record, List<FileRecord> among) {
        return Collections.binarySearch(among, record, Comparator.comparingLong(FileRecord::number));
    }

    private List<String> original(FileRecord record) {
        return onSheet(
                record, Stream.concat(columns.stream().map(record::originalValue), Stream.of(record.malformed())));
    }

    private List<String> read(FileRecord record) {
        return onSheet(record, columns.stream().map(record::value));
    }

    /** Its values without those of some columns. */
    private List<String> rest(FileRecord record, List<String> masked) {
        return onSheet(
                record, columns.stream().map(column -> masked.contains(column) ? "" : "=" + record.value(column)));
    }

    private List<String> keyOf(FileRecord record) {
        return onSheet(record, key.stream().map(record::value));
    }

    /** Where a workbook has several tables, their sheets may stand for months or places. */
    private List<String> onSheet(FileRecord record, Stream<String> values) {
        boolean hasSheets =
                before.file().entries().size() > 1 || after.file().entries().size() > 1;
        return Stream.concat(values, Stream.of(hasSheets ? record.place().sheet() : ""))
                .toList();
    }

    private static boolean agree(FileRecord record, FileRecord other) {
        return (other.malformed().isEmpty() || !other.corrected().isEmpty())
                && record.correctedColumns().stream()
                        .allMatch(column -> record.value(column).equals(other.value(column)));
    }

    private boolean isUpdateOf(FileRecord record, FileRecord other) {
        List<String> corrected = record.correctedColumns();
        List<String> differing = columns.stream()
                .filter(column -> !other.originalValue(column).equals(record.originalValue(column))
                        && !other.originalValue(column).equals(record.value(column)))
                .toList();
        return other.malformed().isEmpty()
                && hasOwnKey(record)
                && Collections.disjoint(corrected, differing)
                && differing.size() <= 1;
    }

    private boolean hasOwnKey(FileRecord record) {
        return key.stream().anyMatch(column -> !record.value(column).isEmpty())
                && Collections.disjoint(record.correctedColumns(), key);
    }

    private Corrections carry(FileRecord record, Optional<FileRecord> other) {
        return other.map(found -> carry(record, found)).orElse(Corrections.NONE);
    }

    /** No corrections if the other file can't hold a value. */
    private Corrections carry(FileRecord record, FileRecord other) {
        if (!other.columns().containsAll(record.correctedColumns())) {
            return Corrections.NONE;
        }
        Map<String, String> texts = other.byName();
        for (String column : record.correctedColumns()) {
            int index = other.index(column);
            Optional<String> text = other.cells()
                    .written(index, record.value(column))
                    .filter(written -> other.cells().problem(index, written).isEmpty());
            if (text.isEmpty()) {
                return Corrections.NONE;
            }
            texts.put(column, text.get());
        }
        List<CellEdit> history = record.history(edits.getOrDefault(record.number(), List.of())).stream()
                .map(edit -> edit.movedTo(
                        other.number(),
                        Optional.of(new CellEdit.Origin(
                                version.id(),
                                record.number(),
                                edit.origin().map(CellEdit.Origin::file).orElse(version.name())))))
                .toList();
        return Corrections.NONE.with(Map.of(other.number(), texts)).after(history, Set.of());
    }
}
