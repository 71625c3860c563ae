package io.landfall.history.comparison;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.history.Version.Stored;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.reading.check.FormCells;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Bounds;
import io.landfall.rows.stored.CellType;
import io.landfall.rows.stored.DamagedPartException;
import io.landfall.rows.stored.Edges;
import io.landfall.rows.stored.PartReader;
import io.landfall.rows.stored.Recent;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.RowSummary;
import io.landfall.rows.stored.SelectedRows;
import io.landfall.rows.stored.SummariseRows;
import io.landfall.rows.stored.TextBounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the rows of generations. One whose parts are missing or damaged has no rows until the next change. */
final class StoredBlocks {
    /** Larger parts are streamed, unless files share them. */
    private static final long MAX_KEPT_CELLS = 100_000;

    private static final int BYTES_PER_ENTRY = 400;

    /** What a decoded value takes, about. */
    private static final int BYTES_PER_CELL = 12;

    /** Fewer rows are read rather than ruled out, and never without the other rows of their part. */
    static final long MIN_LARGE_ROWS = 5_000;

    /** Reading so few rows again costs less than a summary of each small file costs the garbage collector. */
    private static final long MAX_REREAD_ROWS = 10_000;

    private final Hdfs hdfs;
    private final RowShape shape;
    private final Map<String, Listed> arriving = new HashMap<>();
    private final Map<String, RowSummary> summaries = new HashMap<>();
    private final Map<String, String> damage = new HashMap<>();
    private final Recent<String, Map<String, Listed>> units;
    private final Recent<String, Map<String, List<Block>>> decoded;
    private final SelectedRows selected;
    private final Recent<String, Edges> edges;
    private final Recent<String, Map<String, TextBounds>> textBounds;
    private final Recent<String, List<TimeRuns>> times;
    private final long maxTimedRows;
    /** The keys of the damage that is a missing block, and the parts that have one. Each attempt to read such a part takes seconds. */
    private final Set<String> lost = new HashSet<>();

    private final Map<String, BlockMissingException> lostParts = new HashMap<>();
    private Predicate<Stored> mayBeLost = any -> false;

    /** What the ledger entry of a generation says of its rows. */
    private record Listed(List<Part> parts, Map<String, BigDecimal> factors) {
        static final Listed NONE = new Listed(List.of(), Map.of());

        static Listed of(LedgerEntry entry) {
            return new Listed(entry.parts(Part.Kind.CURATED), FormCells.factorsOf(entry.layout()));
        }
    }

    StoredBlocks(Hdfs hdfs, RowShape shape, long memory) {
        this.hdfs = hdfs;
        this.shape = shape;
        this.units = new Recent<>(memory / 4);
        this.edges = new Recent<>(memory / 16);
        this.textBounds = new Recent<>(memory / 16);
        this.times = new Recent<>(memory / 4);
        this.maxTimedRows = memory / 8 / TimeRuns.MAX_BYTES_PER_ROW;
        this.decoded = new Recent<>(memory);
        this.selected = new SelectedRows(memory / 2);
    }

    void arriving(LedgerEntry entry, Optional<RowSummary> summary) {
        String key = entry.file().key();
        arriving.put(key, Listed.of(entry));
        summary.filter(made -> made.contract().equals(shape.rules().contract().sha256())
                        && made.rows() == entry.rows().stored())
                .ifPresent(made -> {
                    summaries.put(key, made);
                    made.edges().filter(any -> !made.hasUndatedRows()).ifPresent(own -> edges.put(key, own, 0));
                });
    }

    /** Whether the {@link Edges} of two recent generations show that they have no equal rows. */
    boolean onlyMeet(Stored one, Stored other) {
        return edges.get(one.file().key())
                .flatMap(own -> edges.get(other.file().key()).map(own::onlyMeet))
                .orElse(false);
    }

    /** Whether the footers of two large generations show that one of these columns has no text in both, as with numbers of orders. */
    boolean differIn(List<String> columns, Stored one, Stored other) throws IOException {
        List<String> texts = columns.stream()
                .filter(name -> shape.type(name).kind() == CellType.Kind.TEXT)
                .toList();
        if (texts.isEmpty() || Math.min(one.rows(), other.rows()) < MIN_LARGE_ROWS) {
            return false;
        }
        Map<String, TextBounds> mine = textBounds(one);
        Map<String, TextBounds> theirs = textBounds(other);
        return texts.stream().anyMatch(name -> {
            TextBounds own = mine.get(name);
            TextBounds rival = theirs.get(name);
            return own != null && rival != null && !own.overlaps(rival);
        });
    }

    private Map<String, TextBounds> textBounds(Stored stored) throws IOException {
        Optional<Map<String, TextBounds>> known = textBounds.get(stored.file().key());
        if (known.isPresent()) {
            return known.get();
        }
        List<Map<String, TextBounds>> ofParts = new ArrayList<>();
        eachPart(stored, part -> {
            try (PartReader reader = new PartReader(hdfs, part.path())) {
                ofParts.add(reader.textBounds());
            }
        });
        if (damage(stored).isPresent()) {
            return Map.of();
        }
        Map<String, TextBounds> all = new HashMap<>();
        ofParts.forEach(part -> part.forEach((name, bounds) -> all.merge(name, bounds, TextBounds::plus)));
        ofParts.forEach(part -> all.keySet().retainAll(part.keySet()));
        textBounds.put(
                stored.file().key(),
                all,
                all.values().stream()
                        .mapToLong(bounds -> BYTES_PER_ENTRY + bounds.weight())
                        .sum());
        return Collections.unmodifiableMap(all);
    }

    /** The arriving entries are in the ledger now. Summaries with the bounds of keys stay, since each search needs them. */
    void sealed() {
        for (String key : arriving.keySet()) {
            RowSummary summary = summaries.get(key);
            if (summary != null && summary.keys().isEmpty() && summary.rows() <= MAX_REREAD_ROWS) {
                summaries.remove(key);
            }
        }
        arriving.clear();
    }

    /** Drops what was read of a generation. */
    void forget(Stored stored) {
        arriving.remove(stored.file().key());
        summaries.remove(stored.file().key());
        decoded.clear();
        edges.clear();
        textBounds.clear();
        times.clear();
        selected.clear();
    }

    /** Damaged parts may have been restored. */
    void retry() {
        damage.clear();
        times.clear();
        selected.clear();
    }

    /** Takes a missing block of some rows as damage, and no longer those of others. */
    void takeAsLost(Predicate<Stored> rows) {
        damage.keySet().removeAll(lost);
        lost.clear();
        lostParts.clear();
        mayBeLost = rows;
    }

    private void giveUp(Stored stored, IOException failure) throws IOException {
        if (!(failure instanceof BlockMissingException) || !mayBeLost.test(stored)) {
            throw failure;
        }
        lost.add(stored.file().key());
        damage.put(stored.file().key(), String.valueOf(failure.getMessage()));
    }

    /** Why the rows of a generation could not be read. */
    Optional<String> damage(Stored stored) {
        return damage.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(damage.get(stored.file().key()));
    }

    Optional<RowSummary> knownSummary(Stored stored) {
        return Optional.ofNullable(summaries.get(stored.file().key()));
    }

    RowSummary summary(Stored stored) throws IOException {
        RowSummary summary = summaries.get(stored.file().key());
        if (summary == null) {
            SummariseRows rows = new SummariseRows(shape);
            each(stored, rows::add);
            if (damage(stored).isPresent()) {
                return new SummariseRows(shape).summary();
            }
            summary = rows.summary();
            summaries.put(stored.file().key(), summary);
        }
        return summary;
    }

    /** The rows of a generation within a span. A change asks for several spans, so the times are kept until the next one. */
    RowSet within(Stored stored, Bounds span) throws IOException {
        BitSet rows = new BitSet();
        Optional<List<TimeRuns>> known = times.get(stored.file().key());
        if (known.isPresent() && damage(stored).isEmpty()) {
            known.get().forEach(runs -> runs.mark(span, rows));
            return RowSet.of(rows);
        }
        List<TimeRuns> kept = new ArrayList<>();
        each(stored, block -> {
            TimeRuns runs = new TimeRuns(shape.times(block), block.rowNumbers());
            runs.mark(span, rows);
            if (stored.rows() <= maxTimedRows) {
                kept.add(runs);
            }
        });
        if (!kept.isEmpty() && damage(stored).isEmpty()) {
            times.put(
                    stored.file().key(),
                    kept,
                    kept.stream().mapToLong(TimeRuns::weight).sum());
        }
        return RowSet.of(rows);
    }

    /** Orders versions so that those of a shared part follow each other. */
    List<Version> byPart(Collection<Version> versions) throws IOException {
        List<Version> ordered = new ArrayList<>(versions);
        if (ordered.size() > 2) {
            ordered.sort(Comparator.comparing(version -> version.stored().unit()));
            Map<String, String> paths = new HashMap<>();
            for (Version version : ordered) {
                List<Part> parts = UnitRef.isOfMany(version.stored().unit()) ? parts(version.stored()) : List.of();
                paths.put(version.id(), parts.isEmpty() ? "" : parts.get(0).path());
            }
            ordered.sort(Comparator.comparing(version -> paths.getOrDefault(version.id(), "")));
        }
        return ordered;
    }

    void each(Stored stored, RowSet rows, Consumer<Block> consumer) throws IOException {
        if (rows.isEmpty() || damage(stored).isPresent() || selected.each(stored, rows, consumer)) {
            return;
        }
        SelectedRows.Copy copy = selected.copy(stored, rows);
        read(stored, rows, consumer.andThen(copy::add));
        if (damage(stored).isEmpty()) {
            copy.keep();
        }
    }

    /** The order is always the same. After SQL it need not be that of the row numbers. */
    void each(Stored stored, Consumer<Block> consumer) throws IOException {
        read(stored, RowSet.ALL, consumer);
    }

    private void read(Stored stored, RowSet rows, Consumer<Block> consumer) throws IOException {
        eachPart(stored, part -> each(part, stored.file().key(), rows, consumer));
    }

    private interface PartAction {
        void read(Part part) throws IOException;
    }

    /** Stops at the first part that is damaged, and notes it. */
    private void eachPart(Stored stored, PartAction action) throws IOException {
        if (stored.rows() == 0 || damage(stored).isPresent()) {
            return;
        }
        for (Part part : parts(stored)) {
            try {
                BlockMissingException known = lostParts.get(part.path());
                if (known != null) {
                    giveUp(stored, known);
                    return;
                }
                action.read(part);
            } catch (DamagedPartException e) {
                damage.put(stored.file().key(), String.valueOf(e.getMessage()));
                return;
            } catch (UncheckedIOException e) {
                giveUp(stored, Objects.requireNonNull(e.getCause()));
                lostParts.put(part.path(), (BlockMissingException) e.getCause());
                return;
            }
        }
    }

    private void each(Part part, String key, RowSet rows, Consumer<Block> consumer) throws IOException {
        Map<String, List<Block>> files = decoded.get(part.path())
                .or(() -> decoded.get(part.path() + "#" + key))
                .orElse(null);
        if (files == null) {
            boolean isAlone;
            try (PartReader reader = new PartReader(hdfs, part.path())) {
                if (reader.rows() == part.rows() && reader.cells() > MAX_KEPT_CELLS) {
                    reader.each(rows, consumer);
                    return;
                }
                // Whole parts would push each other out, and each would be decoded again for the next file.
                isAlone = part.rows() >= MIN_LARGE_ROWS && !decoded.hasRoom(reader.cells() * BYTES_PER_CELL);
                files = reader.byFile(isAlone ? key::equals : any -> true);
            }
            decoded.put(
                    isAlone ? part.path() + "#" + key : part.path(),
                    files,
                    files.values().stream()
                            .flatMap(List::stream)
                            .mapToLong(Block::weight)
                            .sum());
        }
        List<Block> blocks = files.getOrDefault(key, List.of());
        if (blocks.stream().mapToLong(Block::size).sum() != part.rows()) {
            throw new DamagedPartException(part.path());
        }
        SelectedRows.each(blocks, rows, consumer);
    }

    private List<Part> parts(Stored stored) throws IOException {
        String key = stored.file().key();
        List<Part> parts;
        UnitRef unit = new UnitRef(stored.file().dataset(), stored.unit());
        try {
            parts = listed(stored).parts();
        } catch (UncheckedIOException e) {
            damage.put(key, String.valueOf(e.getMessage()));
            return List.of();
        } catch (BlockMissingException e) {
            giveUp(stored, e);
            return List.of();
        }
        if (parts.stream().mapToLong(Part::rows).sum() != stored.rows()) {
            damage.put(key, Layout.ledger(unit));
            return List.of();
        }
        return parts;
    }

    /** The {@link FormCells#factors} of a generation that is not damaged. */
    Map<String, BigDecimal> factors(Stored stored) throws IOException {
        return listed(stored).factors();
    }

    private Listed listed(Stored stored) throws IOException {
        String key = stored.file().key();
        Listed arrived = arriving.get(key);
        return arrived != null
                ? arrived
                : entriesOf(new UnitRef(stored.file().dataset(), stored.unit())).getOrDefault(key, Listed.NONE);
    }

    private Map<String, Listed> entriesOf(UnitRef unit) throws IOException {
        Optional<Map<String, Listed>> known = units.get(unit.id());
        if (known.isPresent()) {
            return known.get();
        }
        Map<String, Listed> entries = new HashMap<>();
        for (LedgerEntry entry : hdfs.ledger().entries(unit).orElse(List.of())) {
            entries.put(entry.file().key(), Listed.of(entry));
        }
        if (!entries.isEmpty()) {
            units.put(unit.id(), entries, (long) BYTES_PER_ENTRY * entries.size());
        }
        return entries;
    }
}
