package io.landfall.drafting.preview;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.sheet.RowView;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.cell.FileRecord;
import io.landfall.rows.cell.FileRecords;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.CellEdit;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What has changed the cells of a row: people, replacements, and the versions before its own. */
final class RowHistory {
    private static final int MAX_VERSIONS = 5;

    /** Earlier versions are searched while a person waits. */
    private static final long MAX_SEARCHED_ROWS = 200_000;

    private final Hdfs hdfs;
    private final StoredFiles files;

    RowHistory(Hdfs hdfs, StoredFiles files) {
        this.hdfs = hdfs;
        this.files = files;
    }

    static boolean hasCopy(Hdfs hdfs, LedgerEntry entry) throws IOException {
        return entry.raw().isPresent()
                && hdfs.exists(entry.raw().get().path())
                && (entry.corrections().isEmpty()
                        || hdfs.exists(entry.corrections().get().path()));
    }

    static List<RowView.Cell> cells(FileRecords file, FileRecord record) {
        List<String> corrected = record.correctedColumns();
        return record.columns().stream()
                .map(name -> {
                    Column column = file.contract().columns().get(record.index(name));
                    String text = replaced(file, record, name);
                    return new RowView.Cell(
                            name,
                            column.title(),
                            column.type() instanceof ColumnType.Text
                                    || record.cells()
                                            .value(record.index(name), text)
                                            .isEmpty(),
                            record.valueOf(name, text),
                            record.originalValue(name),
                            corrected.contains(name));
                })
                .toList();
    }

    private static String replaced(FileRecords file, FileRecord record, String column) {
        int index = record.index(column);
        String text = record.text(column);
        return file.corrections().replacementsUnder(file.contract()).stream()
                .filter(each -> each.column().equals(column))
                .filter(each ->
                        !each.part() || record.cells().value(index, text).isEmpty())
                .flatMap(each -> record.cells().replaced(index, each, text).stream())
                .map(result -> record.cells().spelled(index, result))
                .findFirst()
                .orElse(text);
    }

    /** The earliest first. */
    List<RowView.Edit> of(Version version, FileRecords file, FileRecord record) throws IOException {
        List<RowView.Edit> history = new ArrayList<>(corrections(file, record, ""));
        RelationRules rules = new RelationRules(file.contract());
        Version later = version;
        FileRecord newer = record;
        long searched = 0;
        for (Version earlier : earlier(version, rules)) {
            searched += earlier.stored().rows();
            LedgerEntry entry = files.entry(earlier.stored().file());
            if (searched > MAX_SEARCHED_ROWS || !hasCopy(hdfs, entry)) {
                break;
            }
            FileRecords old = FileRecords.of(hdfs, new PinnedContracts(hdfs), entry);
            Optional<FileRecord> same = same(old, newer, rules.key());
            if (same.isPresent()) {
                history.addAll(0, differences(same.get(), newer, later));
                List<RowView.Edit> made = new ArrayList<>(corrections(old, same.get(), earlier.name()));
                made.removeAll(history);
                history.addAll(0, made);
                later = earlier;
                newer = same.get();
            }
        }
        history.sort(Comparator.comparing(edit -> edit.at().orElse(Instant.MIN)));
        cells(file, record).stream()
                .filter(cell -> !cell.value().equals(record.value(cell.column())))
                .forEach(cell -> history.add(new RowView.Edit(
                        RowView.Kind.REPLACED,
                        cell.column(),
                        record.value(cell.column()),
                        cell.value(),
                        "",
                        Optional.empty(),
                        "",
                        "")));
        return history;
    }

    static List<RowView.Edit> corrections(FileRecords file, FileRecord record, String name) {
        return record.history(file.corrections().editsByRow().getOrDefault(record.number(), List.of())).stream()
                .map(edit -> new RowView.Edit(
                        edit.undoes() ? RowView.Kind.UNDONE : RowView.Kind.CORRECTED,
                        edit.column(),
                        edit.from(),
                        edit.to(),
                        edit.author().by(),
                        edit.author().at(),
                        edit.author().reason(),
                        edit.origin().map(CellEdit.Origin::file).orElse(name)))
                .toList();
    }

    private static List<RowView.Edit> differences(FileRecord old, FileRecord now, Version version) {
        return now.columns().stream()
                .filter(old.columns()::contains)
                .filter(column -> !old.value(column).equals(now.originalValue(column)))
                .filter(column -> !now.correctedColumns().contains(column)
                        || !old.originalValue(column).equals(now.originalValue(column)))
                .map(column -> new RowView.Edit(
                        RowView.Kind.VERSION,
                        column,
                        old.value(column),
                        now.originalValue(column),
                        "",
                        Optional.of(now.context().file().arrivedAt()),
                        "",
                        version.name()))
                .toList();
    }

    /** The versions whose rows it may have ended, the latest first. */
    private List<Version> earlier(Version version, RelationRules rules) throws IOException {
        return files.read(rules.contract().dataset(), state -> {
            Set<String> line = new HashSet<>(Set.of(version.id()));
            for (int depth = 0; depth < MAX_VERSIONS; depth++) {
                state.versions().stream()
                        .filter(other -> line.contains(other.decision().successor()))
                        .forEach(other -> line.add(other.id()));
            }
            return state.versions().stream()
                    .filter(other ->
                            !other.stored().sha256().equals(version.stored().sha256())
                                    && rules.shareRecords(version, other))
                    .filter(other -> line.contains(other.id())
                            || (!state.ended(other.id()).isEmpty()
                                    && rules.order().compare(other, version) < 0
                                    && other.facts()
                                            .span()
                                            .flatMap(span ->
                                                    version.facts().span().map(span::overlaps))
                                            .orElse(true)))
                    .sorted(Comparator.comparing(Version::modified).reversed())
                    .limit(MAX_VERSIONS)
                    .toList();
        });
    }

    /** The only record with its key, or without a key the only one that equals it in all cells that no one corrected. */
    private static Optional<FileRecord> same(FileRecords file, FileRecord record, List<String> key) throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        (key.isEmpty() ? record.columns() : key).forEach(column -> values.put(column, record.originalValue(column)));
        List<FileRecord> found = new ArrayList<>();
        file.each(old -> {
            if (found.size() < 2
                    && values.entrySet().stream()
                            .allMatch(cell -> fits(
                                    old,
                                    cell.getKey(),
                                    cell.getValue(),
                                    key.isEmpty() && old.place().equals(record.place())))) {
                found.add(old);
            }
        });
        return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
    }

    private static boolean fits(FileRecord old, String column, String value, boolean ignoresCorrected) {
        boolean isCorrected = !old.text(column).equals(old.originalText(column));
        return value.equals(old.originalValue(column))
                || (isCorrected && (ignoresCorrected || value.equals(old.value(column))));
    }
}
