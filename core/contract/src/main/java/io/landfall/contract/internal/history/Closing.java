package io.landfall.contract.internal.history;

import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;

/**
 * What a change does to closed periods, and to the changes that wait for them.
 *
 * @param closed those that are new or differ
 * @param held those that are new or differ
 * @param settled the numbers of those that no longer wait
 */
public record Closing(
        List<ClosedPeriod> closed, List<CalendarPeriod> reopened, List<HeldChange> held, List<Long> settled) {
    public static final Closing NONE = new Closing(List.of(), List.of(), List.of(), List.of());

    public Closing {
        closed = List.copyOf(closed);
        reopened = List.copyOf(reopened);
        held = List.copyOf(held);
        settled = List.copyOf(settled);
    }

    /** The part of an effect that is within one closed period. */
    public record Move(CalendarPeriod period, Effect effect) {
        private static final int MAX_SHOWN = 3;

        /** Such as "March 2026: 1 row added, Amount +20.00". */
        public static Message inWords(List<Move> moves) {
            List<Message> words = new ArrayList<>();
            moves.stream()
                    .limit(MAX_SHOWN)
                    .forEach(move -> words.add(Message.of("closing.move")
                            .with("period", move.period.inWords())
                            .with("effect", move.effect.inWords())));
            if (moves.size() > MAX_SHOWN) {
                words.add(Message.of("closing.more").with("count", moves.size() - MAX_SHOWN));
            }
            return Message.all(words);
        }
    }
}
