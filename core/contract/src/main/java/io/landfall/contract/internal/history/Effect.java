package io.landfall.contract.internal.history;

import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a change does to the rows that count, and to their totals. A row that ends and begins with equal values is not listed.
 *
 * @param slices by sender and month, without those in which nothing changes
 * @param inexact whether some of the rows could not be read. Their amounts are missing, and none of them is listed as changed.
 */
public record Effect(List<Slice> slices, boolean inexact) {
    public static final Effect NONE = new Effect(List.of());

    private static final int MAX_SHOWN_TOTALS = 3;

    public Effect {
        slices = List.copyOf(slices);
    }

    /** An exact one. */
    public Effect(List<Slice> slices) {
        this(slices, false);
    }

    /**
     * The effect on one month of one sender.
     *
     * @param sender the id; empty if it is unknown
     * @param month such as {@code 2026-03}; empty for rows without a date
     * @param span of the rows that are added, changed or removed
     * @param totals those that change, in the contract's order
     */
    public record Slice(
            String sender,
            String month,
            Optional<Span> span,
            long added,
            long changed,
            long removed,
            List<Difference> totals) {
        public Slice {
            totals = List.copyOf(totals);
        }
    }

    /**
     * By how much a total changes.
     *
     * @param unit the currency or other value across which nothing is added; empty if there is none
     */
    public record Difference(String column, String title, String unit, BigDecimal amount) {
        private Message inWords() {
            return Message.of("effect.total")
                    .with("column", unit.isEmpty() ? title : title + " (" + unit + ")")
                    .with("sign", amount.signum() > 0 ? "+" : "−")
                    .with("amount", amount.abs());
        }
    }

    public long added() {
        return slices.stream().mapToLong(Slice::added).sum();
    }

    public long changed() {
        return slices.stream().mapToLong(Slice::changed).sum();
    }

    public long removed() {
        return slices.stream().mapToLong(Slice::removed).sum();
    }

    /** The differences of all slices together. */
    public List<Difference> totals() {
        Map<List<String>, Difference> all = new LinkedHashMap<>();
        slices.stream()
                .flatMap(slice -> slice.totals().stream())
                .forEach(total -> all.merge(
                        List.of(total.column(), total.unit()),
                        total,
                        (one, other) -> new Difference(
                                one.column(),
                                one.title(),
                                one.unit(),
                                one.amount().add(other.amount()))));
        return all.values().stream()
                .filter(total -> total.amount().signum() != 0)
                .toList();
    }

    /** Such as "3 rows changed, 1 row removed, Amount −4,210.00". */
    public Message inWords() {
        List<Message> words = new ArrayList<>();
        if (added() > 0) {
            words.add(Message.of("effect.added").with("rows", added()));
        }
        if (changed() > 0) {
            words.add(Message.of("effect.changed").with("rows", changed()));
        }
        if (removed() > 0) {
            words.add(Message.of("effect.removed").with("rows", removed()));
        }
        totals().stream().limit(MAX_SHOWN_TOTALS).map(Difference::inWords).forEach(words::add);
        if (inexact) {
            words.add(Message.of("effect.inexact"));
        }
        return words.isEmpty()
                ? Message.of("effect.none")
                : Message.of("effect.all").with("parts", words);
    }
}
