package io.landfall.reading.check;

import static io.landfall.contract.reading.Check.Kind.OWN_TOTAL;

import io.landfall.audit.Finding;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.reading.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The audit of a file when its rows are processed: what landing found in its lines, and what processing found in its rows.
 *
 * @param reasons the notes that make the file amber
 * @param statement empty if the file was not audited
 */
public record FileChecks(List<Check> checks, List<Message> reasons, Optional<Statement> statement) {

    /** Of a file that is not audited. */
    public static final FileChecks NONE = new FileChecks(List.of(), List.of(), Optional.empty());

    private static final int MAX_AMOUNTS = 3;

    public FileChecks {
        checks = List.copyOf(checks);
        reasons = List.copyOf(reasons);
    }

    /**
     * Completes the audit. A layout that an earlier release pinned keeps the checks that it has, so that its file stays as it was.
     *
     * @param layout with the verdict on the total of a sampled table
     */
    public static FileChecks of(
            DatasetContract contract,
            Optional<TableLayout> layout,
            Optional<AuditedRows> audited,
            UnstoredRows unstored,
            RowCounts rows) {
        List<Check> checks = new ArrayList<>(layout.map(TableLayout::checks).orElse(List.of()));
        // A savepoint of an earlier release may have a part of the rows.
        Optional<AuditedRows> all = audited.filter(found -> found.statement().linesInFile() == rows.read()
                && layout.stream().allMatch(pinned -> isAudited(pinned, contract)));
        all.ifPresent(found -> {
            checks.addAll(found.checks());
            found.tally().findings().stream().map(Finding::check).forEach(checks::add);
        });
        layout.map(found -> found.tables().get(0))
                .filter(Table::sampled)
                .flatMap(Table::total)
                .filter(any -> all.isPresent())
                .ifPresent(total -> checks.add(ofTotal(total)));
        if (!checks.isEmpty()
                && layout.stream()
                        .flatMap(found -> found.tables().stream())
                        .anyMatch(table -> table.total().isPresent())) {
            shortfall(unstored, contract).ifPresent(checks::add);
            if (unstored.uncertain() || rows.read() - rows.stored() > unstored.count()) {
                checks.replaceAll(check -> check.kind() == OWN_TOTAL && check.state() == State.HOLDS
                        ? new Check(OWN_TOTAL, State.NOT_CHECKED, Message.of("check.own-total.changed"))
                        : check);
            }
        }
        List<Check> combined = Check.combined(checks);
        boolean isSettled = layout.filter(FileChecks::hasAnsweredTotals).isPresent()
                && unstored.amounts().values().stream().allMatch(amount -> amount.signum() == 0);
        return new FileChecks(
                combined,
                new CheckList(combined.stream()
                                .filter(check -> !(isSettled && check.kind() == OWN_TOTAL))
                                .toList())
                        .reasons(),
                all.map(found -> statement(contract, layout, found.statement(), rows)));
    }

    /** Where each line is a row, the audit of the rows is the whole audit. */
    private static boolean isAudited(TableLayout layout, DatasetContract contract) {
        long declaredBody =
                2L + (contract.findsLayout() ? 0 : contract.csv().header().skipLines());
        return layout.statement().isPresent()
                || (!layout.format().hasSheets()
                        && layout.tables().stream()
                                .allMatch(table -> table.lines().skipped().isEmpty()
                                        && table.lines().body() <= declaredBody
                                        && table.fields().filledDown().isEmpty()
                                        && (table.lines().body() == 1
                                                || layout.answers().isEmpty())));
    }

    /** SQL runs after the amounts were added up. If it may have changed them, the statement has only lines. */
    private static Statement statement(
            DatasetContract contract, Optional<TableLayout> layout, Statement ofRows, RowCounts rows) {
        Statement statement = ofRows.plus(layout.map(FileChecks::linesOf).orElse(List.of()));
        boolean isAsAdded = contract.sql().filter(sql -> !sql.text().isEmpty()).isEmpty()
                && rows.stored() == ofRows.item(Kind.COUNTED).map(Item::lines).orElse(0L);
        if (isAsAdded) {
            return statement;
        }
        List<Item> items = new ArrayList<>(List.of(
                new Item(Kind.COUNTED, rows.stored(), List.of()),
                new Item(Kind.REJECTED, rows.quarantined(), List.of()),
                new Item(Kind.CHANGED, rows.read() - rows.stored() - rows.quarantined(), List.of())));
        layout.map(FileChecks::linesOf)
                .orElse(List.of())
                .forEach(item ->
                        items.add(new Item(item.kind(), item.lines(), List.of(), item.places(), item.excerpts())));
        return new Statement(List.of(), items);
    }

    /** Landing has set the total of a sampled table aside as marked. */
    private static List<Item> linesOf(TableLayout layout) {
        Optional<Total> sampled =
                Optional.of(layout.tables().get(0)).filter(Table::sampled).flatMap(Table::total);
        return layout.statement().map(Statement::items).orElse(List.of()).stream()
                .map(item -> sampled.isEmpty() || item.kind() != Kind.MARKED
                        ? item
                        : new Item(
                                sampled.get().verdict() == Total.Verdict.AGREES ? Kind.PROVEN : Kind.DIFFERING_SUMS,
                                item.lines(),
                                item.amounts(),
                                item.places(),
                                item.excerpts()))
                .toList();
    }

    /** How the total of a sampled table compares with all its rows, valid or not. */
    private static Check ofTotal(Total total) {
        return switch (total.verdict()) {
            case AGREES -> new Check(OWN_TOTAL, State.HOLDS);
            case UNCHECKED -> new Check(OWN_TOTAL, State.NOT_CHECKED, Message.of("check.own-total.unreadable"));
            case DISAGREES ->
                new Check(
                        OWN_TOTAL,
                        State.FAILS,
                        Message.of("check.own-total.differs")
                                .with("line", total.line())
                                .with("label", total.label()));
        };
    }

    /** If an answer has settled each total that disagrees, only missing rows still count against the file. */
    private static boolean hasAnsweredTotals(TableLayout layout) {
        return layout.answers().keySet().stream().anyMatch(id -> id.startsWith(Question.Kind.TOTAL.topic("") + ":"));
    }

    private static Optional<Check> shortfall(UnstoredRows unstored, DatasetContract contract) {
        List<Message> amounts = new TreeMap<>(unstored.amounts())
                .entrySet().stream()
                        .filter(amount -> amount.getValue().signum() != 0)
                        .map(amount -> Message.of("check.own-total.amount")
                                .with("amount", amount.getValue())
                                .with(
                                        "column",
                                        contract.columns().get(amount.getKey()).title()))
                        .toList();
        return amounts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check(
                        OWN_TOTAL,
                        State.FAILS,
                        Message.of("check.own-total.unstored").with("amounts", Phrases.first(amounts, MAX_AMOUNTS))));
    }
}
