package io.landfall.rows.inspection;

import io.landfall.audit.Finding;
import io.landfall.audit.Findings;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.container.Container;
import io.landfall.format.source.Original;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.LineDecisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Searches the layout of a file, and lets the audit judge it.
 *
 * <ol>
 *   <li>A reading that passes is taken.
 *   <li>Lost lines that look like rows, and that the search neither took for sums nor asked about, are rows in a second search. It is taken if it passes.
 *   <li>Otherwise one question names the lost lines. Other faults make the file amber, as all do under a contract that does not ask.
 * </ol>
 */
final class AuditedSearch {

    private final DatasetContract contract;
    private final Original original;
    private final Container container;
    private final long rangeBytes;
    private boolean explainsBetter = true;

    /** The result of a search. Formats such as JSON have no lines to lose, and so no audit. */
    private record Reading(Inspection found, Decisions decisions, Optional<Findings> audit) {

        TableLayout layout() {
            return found.layout().orElseThrow();
        }

        /** The faults about lines that were left out below a header. Taking these lines as rows would mend them. */
        List<Finding> faults(Finding.Kind... kinds) {
            return audit.stream()
                    .flatMap(findings -> findings.of(kinds).stream())
                    .filter(fault -> !fault.lines().isEmpty()
                            && layout().tables().stream().anyMatch(table -> isInBody(fault, table)))
                    .toList();
        }

        private static boolean isInBody(Finding fault, Table table) {
            SkippedLines skipped = new SkippedLines(table.lines().skipped());
            return table.entry() == fault.entry()
                    && table.syntax().sheet().equals(fault.sheet())
                    && fault.lines().stream().allMatch(skipped::contains);
        }

        /** Where the search has failed a check itself, the audit would only say the same again. */
        Inspection inspection() {
            List<Check> own = layout().checks();
            Stream<Check> audited = audit.stream()
                    .flatMap(findings -> findings.checks().stream())
                    .filter(check -> check.kind() != Check.Kind.NO_SUMS_AMONG_ROWS
                            || own.stream().noneMatch(other -> other.kind() == check.kind()));
            return found.audited(
                    Check.combined(Stream.concat(own.stream(), audited).toList()), audit.map(Findings::statement));
        }
    }

    AuditedSearch(DatasetContract contract, Original original, Container container, long rangeBytes) {
        this.contract = contract;
        this.original = original;
        this.container = container;
        this.rangeBytes = rangeBytes;
    }

    /** See {@link LayoutSearch#explainsBetter}. */
    boolean explainsBetter() {
        return explainsBetter;
    }

    Inspection inspect(List<Container.Entry> data, Decisions decisions) throws IOException {
        Reading first = searchAndAudit(data, decisions);
        List<Finding> rows = first.faults(Finding.Kind.LOST_ROWS).stream()
                .filter(fault -> fault.lines().stream()
                        .noneMatch(line ->
                                LineDecisions.has(lines(decisions, fault).weighed(), line)))
                .toList();
        if (rows.isEmpty() || !contract.findsLayout()) {
            return askAboutLost(data, first, rows).inspection();
        }
        Reading second = searchAndAudit(data, addLines(decisions.again(), rows, LineDecisions::mustBeRows));
        boolean passes = second.audit.orElseThrow().faults().size()
                <= first.audit.orElseThrow().faults().size() - rows.size();
        return (passes ? askAboutLost(data, second, rows) : askAboutLost(data, first, List.of())).inspection();
    }

    private Reading searchAndAudit(List<Container.Entry> data, Decisions decisions) throws IOException {
        LayoutSearch search = new LayoutSearch(contract, container, rangeBytes, decisions);
        try {
            return audited(search.inspect(data), decisions);
        } finally {
            explainsBetter = search.explainsBetter();
        }
    }

    private Reading audited(Inspection found, Decisions decisions) throws IOException {
        return new Reading(
                found,
                decisions,
                FileAudit.hasLines(found.layout().orElseThrow())
                        ? Optional.of(new FileAudit(contract, original, container, found, decisions).run())
                        : Optional.empty());
    }

    /** Searches once more unless the answer is to leave the lost lines out. That search keeps {@code rows} as rows, too. */
    private Reading askAboutLost(List<Container.Entry> data, Reading reading, List<Finding> rows) throws IOException {
        Decisions decisions = reading.decisions;
        List<Finding> doubts = reading.faults(Finding.Kind.LOST_ROWS, Finding.Kind.LOST);
        if (doubts.isEmpty()) {
            return reading;
        }
        Question question = question(reading, doubts);
        Optional<String> answer = decisions.ask(DoubtKind.CONTENT, question);
        if (answer.isEmpty()) {
            return reading;
        }
        boolean leavesOut = !answer.get().equals(Decisions.KEEP);
        boolean isAnswered = decisions.used().containsKey(question.id());
        Decisions next = decisions;
        Inspection found = reading.found;
        if (!leavesOut) {
            next = addLines(decisions.again(), rows, LineDecisions::mustBeRows);
            addLines(next, doubts, LineDecisions::mustBeRows);
            found = new LayoutSearch(contract, container, rangeBytes, next).inspect(data);
            next.given(question);
        }
        if (isAnswered) {
            addLines(next, doubts, leavesOut ? LineDecisions::answered : LineDecisions::kept);
            found = found.pinning(next.used(), question.id()::equals);
            for (Message note : next.notes()) {
                found = note.code().equals("reading.answered") && !found.notes().contains(note)
                        ? found.withNote(note)
                        : found;
            }
        }
        return found.equals(reading.found) ? reading : audited(found, next);
    }

    /** An answer holds for later files only if they have as many lines in doubt, with the same words. */
    private static Question question(Reading reading, List<Finding> doubts) {
        List<Statement.Excerpt> shown = reading.audit
                .orElseThrow()
                .statement()
                .item(Statement.Kind.UNPROVEN)
                .map(Statement.Item::excerpts)
                .orElse(List.of());
        int count = doubts.stream().mapToInt(fault -> fault.lines().size()).sum();
        List<String> keys = new ArrayList<>(reading.found.header());
        keys.add(String.valueOf(count));
        shown.forEach(line -> keys.add(String.join("|", line.cells()).replaceAll("[\\d.,\\s-]", "")));
        List<String> named = shown.stream()
                .limit(Math.min(count, LeftOut.MAX_NAMED))
                .map(line -> line.line() + " (" + line.cells().get(0) + ")")
                .toList();
        return LineQuestions.leaveOut(
                LineQuestions.Lines.LOST, Decisions.scope(keys), Phrases.some(named, count), Advice.LEAVE_OUT);
    }

    private static Decisions addLines(Decisions decisions, List<Finding> faults, Function<LineDecisions, BitSet> set) {
        faults.forEach(fault ->
                fault.lines().forEach(line -> LineDecisions.add(set.apply(lines(decisions, fault)), line)));
        return decisions;
    }

    private static LineDecisions lines(Decisions decisions, Finding fault) {
        return decisions.lines(fault.entry(), fault.sheet());
    }
}
