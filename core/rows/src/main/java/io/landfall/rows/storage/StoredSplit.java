package io.landfall.rows.storage;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.format.csv.RecordRange;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.profile.FiguresSampler;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.storage.WriteBehind.PendingFile;
import io.landfall.rows.stored.RowShape;
import io.landfall.rows.stored.SummariseRows;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the parts of one split to temporary names, counts the rows of each range, and gives the parts their own names when
 * the split is done. Given up midway, it leaves nothing but temporary files that nothing reads.
 *
 * <p>Where several files share the parts, the rows of a file that is over its limits must not get into the part of good
 * rows: they are kept in memory until the end of their file, which is near, since such files are small.
 */
public final class StoredSplit {

    private final WriteBehind writes;
    private final RowGroupPool groups;
    private final UnitSplit split;
    private final QuarantinePart.Writers rejects;
    private final List<StoredFile> files = new ArrayList<>();
    private final List<TypedBatch> waiting = new ArrayList<>();
    private @Nullable OpenPart curated;
    private @Nullable OpenPart held;
    private @Nullable OpenQuarantine quarantine;
    private @Nullable StoredFile file;
    private @Nullable RowShape shape;
    private @Nullable RuleScreen screen;

    public StoredSplit(WriteBehind writes, RowGroupPool groups, UnitSplit split, QuarantinePart.Writers rejects) {
        this.rejects = rejects;
        this.writes = writes;
        this.groups = groups;
        this.split = split;
    }

    private record OpenPart(Part.Kind kind, PendingFile file, CuratedPart part) {}

    private record OpenQuarantine(PendingFile file, QuarantinePart part) {}

    private static final class StoredRange {
        private final RecordRange range;
        private final Map<String, Long> rejectsByRule = new TreeMap<>();
        private long read;
        private long stored;
        private long quarantined;
        private long skipped;

        StoredRange(RecordRange range) {
            this.range = range;
        }

        RowCounts rows() {
            return new RowCounts(read, stored, quarantined, skipped);
        }
    }

    private static final class StoredFile {
        private final FileRef file;
        private final SummariseRows summary;
        private final List<StoredRange> ranges = new ArrayList<>();
        private final List<RejectedLine> firstRejects = new ArrayList<>();
        private final Optional<FiguresSampler> sampler;
        private @Nullable StoredRange open;
        private boolean isHeld;
        private boolean mayBreakRules;
        private Findings findings = Findings.NONE;

        StoredFile(FileRef file, DatasetContract contract, RowShape shape) {
            this.summary = new SummariseRows(shape);
            this.sampler = FiguresSampler.of(file, contract);
            this.file = file;
        }

        StoredRange range(RangeContext context) {
            StoredRange range = open;
            if (range == null) {
                range = new StoredRange(context.range());
                open = range;
                ranges.add(range);
            }
            return range;
        }
    }

    /** Whether rows of a range go here. */
    public boolean isOf(RangeContext range) {
        return split.equals(range.split());
    }

    public void write(TypedBatch batch) throws IOException {
        RangeContext context = batch.context();
        StoredFile of = file;
        if (of == null) {
            shape = shape == null ? new RowShape(new RelationRules(context.contract())) : shape;
            of = new StoredFile(context.file().file(), context.contract(), shape);
            file = of;
            files.add(of);
        }
        StoredRange range = of.range(context);
        of.findings = of.findings.plus(batch.findings());
        if (!split.awaitsSql()) {
            of.summary.add(batch);
            List<String> formulas = context.contract().evaluation().texts();
            screen = screen == null ? new RuleScreen(context.contract(), formulas) : screen;
            of.mayBreakRules = of.mayBreakRules || !screen.passes(batch);
        }
        range.read += batch.rowsRead();
        range.skipped += batch.rowsSkipped();
        range.stored += batch.selected();
        of.sampler.ifPresent(sampler -> sampler.add(batch, context.range().rows()));
        for (RejectedRow row : batch.rejected()) {
            quarantine(row, of, range);
        }
        boolean isLastOfFile = batch.isLast() && context.isLastOfFile();
        FileRules rules = context.contract().fileRules();
        if (!split.ofManyFiles() || rules.permitAnyRows()) {
            store(batch, of);
        } else {
            waiting.add(batch);
            if (isLastOfFile) {
                storeWaiting(of, rules);
            } else {
                batch.keep();
            }
        }
        if (batch.isLast()) {
            of.open = null;
            file = isLastOfFile ? null : of;
        }
    }

    private void storeWaiting(StoredFile of, FileRules rules) throws IOException {
        long read = of.ranges.stream().mapToLong(range -> range.read).sum();
        long quarantined =
                of.ranges.stream().mapToLong(range -> range.quarantined).sum();
        of.isHeld = !rules.permit(read, quarantined);
        for (TypedBatch batch : waiting) {
            store(batch, of);
        }
        waiting.clear();
    }

    private void store(TypedBatch batch, StoredFile of) throws IOException {
        if (batch.selected() == 0) {
            return;
        }
        OpenPart part = of.isHeld ? held : curated;
        if (part == null) {
            part = open(of.isHeld ? Part.Kind.HELD : Part.Kind.CURATED, batch.context());
            if (of.isHeld) {
                held = part;
            } else {
                curated = part;
            }
        }
        part.part().write(batch, of.file);
    }

    private OpenPart open(Part.Kind kind, RangeContext context) throws IOException {
        String path;
        if (kind == Part.Kind.HELD) {
            path = Layout.held(split.unit(), split.date(), split.index());
        } else if (split.awaitsSql()) {
            path = Layout.typed(split.unit(), split.date(), split.index());
        } else {
            path = Layout.curated(split.unit(), split.date(), split.index());
        }
        PendingFile out = writes.create(path);
        return new OpenPart(kind, out, new CuratedPart(out, groups, context.contract()));
    }

    private void quarantine(RejectedRow row, StoredFile of, StoredRange range) throws IOException {
        OpenQuarantine open = quarantine;
        if (open == null) {
            PendingFile out = writes.create(Layout.quarantine(split.unit(), split.date(), split.index()));
            open = new OpenQuarantine(out, new QuarantinePart(out, rejects));
            quarantine = open;
        }
        open.part().write(row, of.file);
        range.quarantined++;
        range.rejectsByRule.merge(row.key(), 1L, Long::sum);
        if (of.firstRejects.size() < FileResult.MAX_FIRST_REJECTS) {
            of.firstRejects.add(new RejectedLine(row.line(), row.coded()));
        }
    }

    /** Publishes the parts. The result must not be used before the queued writes are done. */
    public List<FileResult> finish() throws IOException {
        Optional<Part> good = finish(curated);
        Optional<Part> over = finish(held);
        Optional<Part> bad = Optional.empty();
        if (quarantine != null) {
            quarantine.part().finish();
            bad = Optional.of(publish(Part.Kind.QUARANTINE, quarantine.file()));
        }
        List<FileResult> results = new ArrayList<>();
        for (StoredFile of : files) {
            List<RangeResult> ranges = new ArrayList<>();
            for (StoredRange range : of.ranges) {
                ranges.add(result(range, of.isHeld ? over : good, bad));
            }
            results.add(new FileResult(of.file, ranges, of.firstRejects)
                    .plus(Optional.of(of.findings))
                    .plusFigures(of.sampler.map(FiguresSampler::figures))
                    .summarised(split.awaitsSql() ? Optional.empty() : of.summary.result(), of.mayBreakRules));
        }
        return results;
    }

    private Optional<Part> finish(@Nullable OpenPart open) throws IOException {
        if (open == null) {
            return Optional.empty();
        }
        open.part().finish();
        return Optional.of(publish(open.kind(), open.file()));
    }

    private static Part publish(Part.Kind kind, PendingFile out) throws IOException {
        out.publish();
        return new Part(kind, out.path(), 0, out.getPos());
    }

    private static RangeResult result(StoredRange range, Optional<Part> good, Optional<Part> bad) {
        List<Part> parts = new ArrayList<>();
        good.ifPresent(part -> add(part, range.stored, parts));
        bad.ifPresent(part -> add(part, range.quarantined, parts));
        return new RangeResult(
                range.range.index(), range.range.start(), range.range.end(), range.rows(), range.rejectsByRule, parts);
    }

    private static void add(Part part, long rows, List<Part> parts) {
        if (rows > 0) {
            parts.add(new Part(part.kind(), part.path(), rows, part.bytes()));
        }
    }

    /** Gives up the parts. */
    public void discard() throws IOException {
        if (curated != null) {
            curated.file().discard();
        }
        if (held != null) {
            held.file().discard();
        }
        if (quarantine != null) {
            quarantine.file().discard();
        }
    }
}
