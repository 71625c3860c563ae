package io.landfall.contract.total;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The sum of a column for each currency or unit of its rows. Spellings that differ only in case, spaces and points are one unit;
 * a point between digits counts. */
public record UnitTotals(List<Part> parts) {
    /** A number with more units than there are currencies has no total. Queries need to read only one more. */
    public static final int MAX_UNITS = 200;

    public static final UnitTotals NONE = new UnitTotals(List.of());

    public UnitTotals {
        parts = List.copyOf(parts);
    }

    /** The rows of one unit. An empty spelling stands for rows that give none. */
    public record Part(List<String> spellings, BigDecimal total) {
        /** The unit for people. */
        public Message unit() {
            return spellings.get(0).isBlank()
                    ? Message.of("totals.no-unit")
                    : Message.text(UntrustedText.line(spellings.get(0), 200));
        }

        private Part plus(Part other) {
            return new Part(
                    Stream.concat(spellings.stream(), other.spellings.stream())
                            .sorted()
                            .toList(),
                    total.add(other.total));
        }
    }

    /** Takes the sums by the units as they are written, and orders them by size. */
    public static UnitTotals of(List<Map.Entry<String, BigDecimal>> sums) {
        if (sums.size() > MAX_UNITS) {
            return NONE;
        }
        Map<String, Part> parts = new TreeMap<>();
        sums.forEach(sum -> parts.merge(
                sum.getKey().toLowerCase(Locale.ROOT).replaceAll("\\h|(?<!\\d)\\.|\\.(?!\\d)", ""),
                new Part(List.of(sum.getKey()), sum.getValue()),
                Part::plus));
        return new UnitTotals(parts.values().stream()
                .sorted(Comparator.comparing((Part part) -> part.total().abs()).reversed())
                .toList());
    }

    /** Whether one total of the column would add different units. */
    public boolean isMixed() {
        return parts.size() > 1;
    }

    /** What must stand beside figures of the whole column, if they mix units. */
    public Optional<Message> warning(String title) {
        if (!isMixed()) {
            return Optional.empty();
        }
        List<Message> each = parts.stream()
                .map(part -> SummedHeaders.isNeverSummed(title)
                        ? part.unit()
                        : Message.of("totals.in-unit")
                                .with("total", part.total())
                                .with("unit", part.unit()))
                .toList();
        return Optional.of(Message.of("totals.mixed").with("column", title).with("parts", Message.all(each)));
    }
}
