package io.landfall.rows.inspection;

import io.landfall.audit.Findings;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Fields;
import io.landfall.contract.reading.Syntax;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.container.Container;
import io.landfall.format.source.Original;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The short way for a text of middle size with titles above its rows, or a total and a footer below them. Its head and tail give the
 * layout, and a {@link LayoutProof} on all rows confirms it. Any doubt leaves the file to the search.
 */
final class SampledFit {
    /** For a shorter text, the search costs little more. */
    private static final long MIN_BYTES = 4 << 20;

    private static final long MIN_PACKED_BYTES = MIN_BYTES / 4;

    private final DatasetContract contract;
    private final long rangeBytes;
    private final Predicate<LayoutProof> postponed;

    SampledFit(DatasetContract contract, long rangeBytes, Predicate<LayoutProof> postponed) {
        this.contract = contract;
        this.rangeBytes = rangeBytes;
        this.postponed = postponed;
    }

    /** The inspection of a text for which no one has given an answer; empty if its layout must be searched. */
    Optional<Inspection> check(Original original, Container container, Container.Entry entry, Decisions decisions)
            throws IOException {
        boolean isPlain = container.kind() == Container.Kind.PLAIN;
        if (original.length() < (isPlain ? MIN_BYTES : MIN_PACKED_BYTES)
                || original.length() > ScanInPassing.LARGE_BYTES
                || !mayProve()) {
            return Optional.empty();
        }
        Optional<Inspection> found;
        try (InputStream in = container.open(entry.number())) {
            found = new SampledText(
                            contract, isPlain ? rangeBytes : Long.MAX_VALUE, isPlain ? original.length() : 0, Map.of())
                    .read(in, entry, isPlain, MIN_BYTES);
        }
        return found.isPresent() ? prove(original, container, found.get(), decisions) : found;
    }

    private boolean mayProve() {
        return contract.format() == FileFormat.CSV
                && contract.findsLayout()
                && contract.reading().marks().isEmpty()
                && contract.csv().trailer().isEmpty()
                && !DeclaredFit.needsSearch(contract);
    }

    /** The same for a text of any size whose head and tail were read. */
    Optional<Inspection> prove(Original original, Container container, Inspection found, Decisions decisions)
            throws IOException {
        if (!mayProve() || !differsOnlyAtItsEnds(found)) {
            return Optional.empty();
        }
        Inspection exact = withExactFields(found);
        Findings ofStart = new FileAudit(contract, original, container, exact, decisions).ofStart();
        if (!ofStart.faults().isEmpty()) {
            return Optional.empty();
        }
        TableLayout layout = exact.layout().orElseThrow();
        List<Check> checks = Stream.concat(
                        layout.checks().stream(),
                        ofStart.checks().stream().filter(check -> check.kind() == Check.Kind.NOTHING_LEFT_BEHIND))
                .toList();
        return DeclaredFit.proven(
                contract,
                original,
                exact.audited(Check.combined(checks), layout.statement()),
                decisions.surroundings(),
                postponed);
    }

    /** A sample allows for blank fields behind rows that it has not seen. Here such a row must raise a doubt. */
    private static Inspection withExactFields(Inspection found) {
        TableLayout layout = found.layout().orElseThrow();
        Table table = layout.tables().get(0);
        return found.withLayout(layout.withTables(
                List.of(table.withFields(Fields.of(table.fields().columnOfField())))));
    }

    /** A proof can confirm only rows that are written as declared. */
    private boolean differsOnlyAtItsEnds(Inspection found) {
        TableLayout layout = found.layout().orElseThrow();
        Table table = layout.tables().get(0);
        int[] columnOfField = table.fields().columnOfField();
        return (table.lines().body() > 2 || !table.lines().skipped().isEmpty())
                && table.syntax().equals(Syntax.of(contract.csv()))
                && table.spellings().isEmpty()
                && IntStream.of(columnOfField)
                        .skip(columnOfField.length - (long) table.fields().omissible())
                        .allMatch(column -> column < 0)
                && table.fields().filledDown().isEmpty()
                && IntStream.range(0, columnOfField.length)
                        .allMatch(field -> columnOfField[field] >= 0
                                || found.header().get(field).isEmpty())
                && found.growth().isEmpty()
                && layout.answers().isEmpty()
                && layout.checks().stream().allMatch(check -> check.state() == Check.State.HOLDS);
    }
}
