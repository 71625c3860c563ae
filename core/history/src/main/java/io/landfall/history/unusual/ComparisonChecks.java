package io.landfall.history.unusual;

import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.Kind;
import io.landfall.contract.reading.Check.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** States what a {@link Comparison} has found as two checks: of the values of the columns, and of the whole file. */
public final class ComparisonChecks {
    private static final Set<String> OF_COLUMNS =
            Set.of("unusual.larger", "unusual.smaller", "unusual.zeros", "unusual.empty", "unusual.moved");

    /** A file that was confirmed, or that continues a known difference, neither passes nor fails. */
    private static final Set<String> EXCUSES = Set.of("comparison.confirmed", "comparison.continues");

    private ComparisonChecks() {}

    /**
     * The checks that were made. Neither holds for a file that is unusual in any way.
     *
     * @param isWhole whether the figures of its columns are those of all rows, and not of a sample
     */
    public static List<Check> of(List<Message> notes, boolean hasEnoughPeers, boolean isWhole) {
        List<Message> reasons = notes.stream().filter(Unusual::isReason).toList();
        List<Message> ofColumns = reasons.stream()
                .filter(note -> OF_COLUMNS.contains(note.code()))
                .toList();
        boolean holds =
                hasEnoughPeers && reasons.isEmpty() && notes.stream().noneMatch(note -> EXCUSES.contains(note.code()));
        List<Check> checks = new ArrayList<>();
        if (!ofColumns.isEmpty() || (holds && isWhole)) {
            checks.add(new Check(Kind.COLUMNS_CONTINUE, holds ? State.HOLDS : State.FAILS, Message.all(ofColumns)));
        }
        if (!reasons.isEmpty() || holds) {
            checks.add(new Check(Kind.USUAL, holds ? State.HOLDS : State.FAILS));
        }
        return checks;
    }
}
