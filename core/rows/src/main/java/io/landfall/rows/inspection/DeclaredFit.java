package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect.HeaderLayout;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Lines;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Surroundings;
import io.landfall.reading.header.ColumnPresence;
import io.landfall.reading.header.TimeScale;
import io.landfall.reading.landed.Header;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.spelling.PathOrder;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.LocalRows;
import io.landfall.rows.validation.RowScreen;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The short way for a file that is written as declared: its rows pass the fast parsers once, and no layout is searched
 * unless one of them raises a doubt.
 */
final class DeclaredFit {
    /** Records of formats other than text that are looked at. Their names are all known by then. */
    private static final long MAX_RECORDS = 500_000;

    /** More than a batch has. */
    private static final long MIN_RANGE_BYTES = 1 << 20;

    /** Compiling the rules costs more than checking a small file. */
    private static final Queue<DeclaredFit> IDLE = new ArrayBlockingQueue<>(8);

    /** The small files of a unit mostly begin alike. They share one layout, which saves its making and its memory. */
    private static volatile @Nullable KnownText lastText;

    /** All that the layout of a declared text depends on. */
    private record TextStart(
            DatasetContract contract,
            String charset,
            List<String> header,
            int entry,
            long firstLine,
            LeftOut blankLines,
            List<Message> notes) {}

    private record KnownText(TextStart start, Optional<Inspection> laidOut) {}

    private final DatasetContract contract;
    private final String charset;
    private final Validation validation = Validation.withoutAudit();
    private final RowScreen screen;
    private final BatchPool pool = new BatchPool();

    private DeclaredFit(DatasetContract contract, String charset) {
        this.contract = Previews.ofContentAlone(contract);
        this.charset = charset;
        this.screen = new RowScreen(contract, contract.csv().in(charset));
    }

    /**
     * The inspection with its layout; empty if one must be searched.
     *
     * @param postponed whether the caller takes over the proof
     */
    static Optional<Inspection> check(
            DatasetContract contract,
            Original original,
            DeclaredContent content,
            Inspection declared,
            Surroundings around,
            Predicate<LayoutProof> postponed)
            throws IOException {
        Optional<Inspection> found =
                contract.format() == FileFormat.CSV && declared.entries().size() == 1
                        ? likeLastText(contract, content, declared)
                        : laidOut(contract, content, declared);
        return found.isEmpty() ? Optional.empty() : proven(contract, original, found.get(), around, postponed);
    }

    /** An inspection of one table if its rows raise no doubt, or if the caller takes over the proof. */
    static Optional<Inspection> proven(
            DatasetContract contract,
            Original original,
            Inspection laidOut,
            Surroundings around,
            Predicate<LayoutProof> postponed)
            throws IOException {
        // Some doubts depend on the first batch, which a short range would cut.
        RecordRange first = laidOut.ranges().get(0);
        LandedFile file = first.end() - first.start() >= MIN_RANGE_BYTES
                ? Previews.anonymous(original, laidOut, laidOut.ranges())
                : Previews.anonymous(original, laidOut);
        LayoutProof proof = new LayoutProof(contract, file, new PathOrder(contract, around.named()));
        if (file.ranges().equals(laidOut.ranges()) && postponed.test(proof)) {
            return Optional.of(laidOut);
        }
        DeclaredFit fit = IDLE.poll();
        if (fit == null
                || !fit.contract.sha256().equals(contract.sha256())
                || !fit.charset.equals(file.textCharset())) {
            fit = new DeclaredFit(contract, file.textCharset());
        }
        try {
            return fit.holds(file, original, proof) ? Optional.of(laidOut) : Optional.empty();
        } catch (UnreadableFileException e) {
            return Optional.empty(); // without its DOS end mark, a text is shorter than declared
        } finally {
            if (original.length() < SampledText.BLOCK) {
                IDLE.offer(fit);
            }
        }
    }

    private static Optional<Inspection> likeLastText(
            DatasetContract contract, DeclaredContent content, Inspection declared) {
        TextStart start = new TextStart(
                contract,
                declared.charset(),
                declared.header(),
                declared.entries().get(0).number(),
                declared.ranges().get(0).firstLine(),
                content.blankLines(),
                declared.notes());
        KnownText known = lastText;
        if (known == null || !known.start().equals(start)) {
            known = new KnownText(start, laidOut(contract, content, declared));
            lastText = known;
        }
        return known.laidOut()
                .map(like -> new Inspection(
                        like.charset(),
                        like.header(),
                        declared.entries(),
                        declared.ranges(),
                        like.notes(),
                        List.of(),
                        like.layout(),
                        Map.of()));
    }

    private static Optional<Inspection> laidOut(
            DatasetContract contract, DeclaredContent content, Inspection declared) {
        Optional<Table> table = declared.entries().size() > 1 || needsSearch(contract)
                ? Optional.empty()
                : contract.format() == FileFormat.CSV
                        ? text(contract, content, declared)
                        : records(contract, content, declared);
        if (table.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Inspection(
                declared.charset(),
                declared.header(),
                declared.entries(),
                declared.ranges(),
                notes(contract, declared),
                List.of(),
                Optional.of(new TableLayout(contract.format(), declared.charset(), List.of(table.get()), Map.of())),
                Map.of()));
    }

    /** Whether a contract leaves something open that only the search settles. */
    static boolean needsSearch(DatasetContract contract) {
        return !contract.reading().open().stream().allMatch(OpenTypes::isTopic)
                || !contract.reading().fromTitle().isEmpty()
                || contract.overview().summaries().form().isPresent()
                || TimeScale.isUnstated(contract);
    }

    /** With the note on absent columns that the search would give. */
    private static List<Message> notes(DatasetContract contract, Inspection declared) {
        if (!contract.findsLayout() || contract.format() != FileFormat.CSV) {
            return declared.notes();
        }
        List<Column> absent = new ArrayList<>(contract.columns());
        IntStream.of(Header.columnOfField(declared.header(), contract))
                .forEach(column -> absent.remove(contract.columns().get(column)));
        absent.removeIf(column -> !contract.reading().hasField(column));
        return Stream.concat(declared.notes().stream(), ColumnPresence.noteOnOptional(absent).stream())
                .toList();
    }

    private boolean holds(LandedFile file, Original original, LayoutProof proof) throws IOException {
        boolean[] holds = {true};
        LocalRows.readWhile(file, contract, original, pool, batch -> {
            holds[0] = proof.accepts(screen, batch, validation.validate(batch));
            return holds[0] && (contract.format() == FileFormat.CSV || batch.firstRow() < MAX_RECORDS);
        });
        return holds[0];
    }

    private static Optional<Table> text(DatasetContract contract, DeclaredContent content, Inspection declared) {
        HeaderLayout header = contract.csv().header();
        int[] columnOfField = Header.columnOfField(declared.header(), contract);
        long matched = IntStream.of(columnOfField).filter(column -> column >= 0).count();
        boolean isComplete = matched
                == contract.columns().stream()
                        .filter(column -> column.fromName().isEmpty())
                        .count();
        boolean isAllKnown = matched == columnOfField.length;
        boolean fits = contract.findsLayout()
                ? (isComplete || (header.present() && matched > 1))
                        && isAllKnown
                        && header.skipLines() == 0
                        && (!header.present() || contract.columns().stream().allMatch(column -> column.position() == 0))
                : isComplete || isAllKnown;
        int headerRows = header.present() ? 1 : 0;
        long body = header.skipLines() + 1L + headerRows;
        if (!fits
                || header.unitsLine()
                || contract.csv().trailer().isPresent()
                || declared.ranges().get(0).firstLine() != body) {
            return Optional.empty();
        }
        LeftOut titles = new LeftOut(
                LeftOut.Kind.TITLE,
                header.skipLines(),
                LongStream.rangeClosed(1, Math.min(header.skipLines(), LeftOut.MAX_NAMED))
                        .boxed()
                        .toList());
        Lines lines = new Lines(
                header.present() ? body - 1 : 0,
                headerRows,
                body,
                "",
                Stream.of(titles, content.blankLines())
                        .filter(each -> each.count() > 0)
                        .toList());
        return Optional.of(table(declared, Syntax.of(contract.csv()), lines, columnOfField));
    }

    private static Optional<Table> records(DatasetContract contract, DeclaredContent content, Inspection declared) {
        boolean mayHideNames = contract.findsLayout()
                && declared.ranges().get(0).rows() > 0
                && (contract.place().isPresent() || declared.header().stream().anyMatch(name -> name.contains(".")));
        return content.hasOtherNames() || mayHideNames
                ? Optional.empty()
                : Optional.of(table(
                        declared,
                        Syntax.ofRecords(contract.place().orElse("")),
                        Lines.NONE,
                        IntStream.range(0, declared.header().size()).toArray()));
    }

    private static Table table(Inspection declared, Syntax syntax, Lines lines, int[] columnOfField) {
        return new Table(
                declared.entries().get(0).number(),
                syntax,
                lines,
                Fields.of(columnOfField),
                Map.of(),
                Optional.empty(),
                false);
    }
}
