package io.landfall.engine.check;

import static io.landfall.contract.reading.Check.Kind.NOTHING_LEFT_BEHIND;
import static io.landfall.contract.reading.Check.Kind.NO_SUMS_AMONG_ROWS;
import static io.landfall.contract.reading.Check.Kind.OWN_TOTAL;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.reading.Total;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Gives the checks of files whose lines need no search, and completes the checks of any file when its rows are processed. */
public final class FileChecks {
    private static final int MAX_AMOUNTS = 3;

    private FileChecks() {}

    /** Of a text whose rows prove the declared layout: each line is a row, and the proof has looked for sums. */
    public static List<Check> ofDeclaredText(DatasetContract contract) {
        return List.of(
                new Check(OWN_TOTAL, State.NOT_APPLICABLE),
                new Check(NO_SUMS_AMONG_ROWS, mayHaveSums(contract) ? State.HOLDS : State.NOT_APPLICABLE),
                new Check(NOTHING_LEFT_BEHIND, State.HOLDS));
    }

    /** Of records that name their fields. They have no lines to leave out, and are not searched for sums. */
    public static List<Check> ofRecords(DatasetContract contract) {
        return List.of(
                new Check(OWN_TOTAL, State.NOT_APPLICABLE),
                new Check(NO_SUMS_AMONG_ROWS, mayHaveSums(contract) ? State.NOT_CHECKED : State.NOT_APPLICABLE),
                new Check(NOTHING_LEFT_BEHIND, State.NOT_APPLICABLE));
    }

    private static boolean mayHaveSums(DatasetContract contract) {
        return Recording.of(contract).isEmpty()
                && contract.overview().summaries().form().isEmpty()
                && contract.columns().stream()
                        .anyMatch(column ->
                                column.type().isNumber() && contract.reading().hasField(column));
    }

    /** How the total of a table compares with all its rows, valid or not. */
    public static Check ofTotal(Optional<Total> stated) {
        return stated.map(total -> switch (total.verdict()) {
                    case AGREES -> new Check(OWN_TOTAL, State.HOLDS);
                    case UNCHECKED -> new Check(OWN_TOTAL, State.NOT_CHECKED, Message.of("check.own-total.unreadable"));
                    case DISAGREES ->
                        new Check(
                                OWN_TOTAL,
                                State.FAILS,
                                Message.of("check.own-total.differs")
                                        .with("line", total.line())
                                        .with("label", total.label()));
                })
                .orElse(new Check(OWN_TOTAL, State.NOT_APPLICABLE));
    }

    /**
     * The checks of the stored rows. A layout that an earlier release pinned gets none, so that its file stays as it was.
     *
     * @param layout with the verdict on the total of a sampled table
     * @param missing how many of the rows that were read are not stored, for any reason
     */
    public static List<Check> ofStoredRows(
            TableLayout layout, UnstoredRows unstored, long missing, DatasetContract contract) {
        Table first = layout.tables().get(0);
        List<Check> checks = new ArrayList<>();
        layout.checks().forEach(check -> checks.add(first.sampled() ? ofSample(check, first) : check));
        if (!checks.isEmpty()
                && layout.tables().stream().anyMatch(table -> table.total().isPresent())) {
            shortfall(unstored, contract).ifPresent(checks::add);
            if (unstored.uncertain() || missing > unstored.count()) {
                checks.add(new Check(OWN_TOTAL, State.NOT_CHECKED, Message.of("check.own-total.changed")));
            }
        }
        return Check.combined(checks);
    }

    /** The notes that make a file amber. If an answer has settled each total that disagrees, only missing rows still count against it. */
    public static List<Message> reasons(List<Check> checks, TableLayout layout, UnstoredRows unstored) {
        if (checks.stream().noneMatch(check -> check.state() == State.FAILS)) {
            return List.of();
        }
        boolean isSettled = hasAnsweredTotals(layout)
                && unstored.amounts().values().stream().allMatch(amount -> amount.signum() == 0);
        return new CheckList(checks.stream()
                        .filter(check -> !(isSettled && check.kind() == OWN_TOTAL))
                        .toList())
                .reasons();
    }

    private static boolean hasAnsweredTotals(TableLayout layout) {
        List<String> topics = layout.tables().stream()
                .flatMap(table -> table.total().stream())
                .filter(total -> total.verdict() == Total.Verdict.DISAGREES)
                .map(total -> Question.Kind.TOTAL.topic(String.valueOf(total.line())) + "@")
                .toList();
        return !topics.isEmpty()
                && topics.stream()
                        .allMatch(topic -> layout.answers().keySet().stream().anyMatch(id -> id.startsWith(topic)));
    }

    /** Only the total was compared with all rows. */
    private static Check ofSample(Check check, Table table) {
        if (check.kind() == OWN_TOTAL) {
            return ofTotal(table.total());
        }
        return check.state() == State.HOLDS && check.kind() != Check.Kind.DATE_AND_SENDER
                ? new Check(check.kind(), State.NOT_CHECKED, Message.of("check.sample"))
                : check;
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
