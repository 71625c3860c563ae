package io.landfall.job.ledger;

import io.landfall.contract.internal.history.Closing;
import io.landfall.contract.internal.history.Effect;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Subtracts what closed periods have under one contract from what they have under another. Single rows can't be paired across contracts. */
final class ContractMoves {
    private ContractMoves() {}

    /** Both lists have the same periods. Those whose sums differ come first. */
    static List<Closing.Move> between(List<Closing.Move> before, List<Closing.Move> after) {
        List<Closing.Move> moves = new ArrayList<>();
        for (int i = 0; i < before.size(); i++) {
            moves.add(new Closing.Move(
                    before.get(i).period(),
                    difference(before.get(i).effect(), after.get(i).effect())));
        }
        moves.sort(Comparator.comparing(move -> move.effect().totals().isEmpty()));
        return moves;
    }

    private static Effect difference(Effect old, Effect now) {
        List<Effect.Difference> totals = new ArrayList<>(now.totals());
        old.totals()
                .forEach(total -> totals.add(new Effect.Difference(
                        total.column(),
                        total.title(),
                        total.unit(),
                        total.amount().negate())));
        long rows = now.added() - old.added();
        Effect.Slice all = new Effect.Slice("", "", Optional.empty(), Math.max(0, rows), 0, Math.max(0, -rows), totals);
        return new Effect(List.of(all), old.inexact() || now.inexact());
    }
}
