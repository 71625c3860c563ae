package io.landfall.reading.spelling;

import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.WrittenDate;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the date cells that a spreadsheet made of texts with the other order of day and month. It converted 02/04/2025 to 4 February,
 * and left 14/04/2025 a text. So no cell has a day after the 12th, every text has one, and swapping the cells brings the rows closer
 * together.
 */
final class SwappedDays {
    private static final int MONTHS = 12;

    /** So many different days are not divided in this way by chance, even if the rows are in no order. */
    private static final int MANY_CELLS = 5;

    private static final int MANY_TEXTS = 3;

    private final Walk asTheyAre = new Walk();
    private final Walk swapped = new Walk();
    private final Set<LocalDate> cells = new HashSet<>();
    private final Set<LocalDate> texts = new HashSet<>();
    private Optional<LocalDate> firstCell = Optional.empty();
    private String firstText = "";
    private boolean isRefuted;

    /** The sum of the days from each row to the next. */
    private static final class Walk {
        private Optional<LocalDate> last = Optional.empty();
        private long days;

        void add(LocalDate day) {
            days += Math.abs(day.toEpochDay() - last.orElse(day).toEpochDay());
            last = Optional.of(day);
        }
    }

    /** Whether further values can change the result. */
    boolean isOpen() {
        return !isRefuted;
    }

    /** Adds a cell of a date, or of a timestamp, in ISO 8601. */
    void addCell(String iso) {
        LocalDate day = LocalDate.parse(iso.substring(0, "2025-01-01".length()));
        if (day.getDayOfMonth() > MONTHS) {
            isRefuted = true;
            return;
        }
        asTheyAre.add(day);
        swapped.add(swap(day));
        if (!swap(day).equals(day)) {
            firstCell = firstCell.or(() -> Optional.of(day));
            keep(cells, day, MANY_CELLS);
        }
    }

    /** Adds a date that stayed a text. One that exists in no order says nothing. */
    void addText(WrittenDate date, String text) {
        long orders = Stream.of(DateOrder.DMY, DateOrder.MDY)
                .filter(order -> date.day(order).isPresent())
                .count();
        isRefuted |= date.fixed().isPresent() || orders > 1;
        date.day(DateOrder.DMY).or(() -> date.day(DateOrder.MDY)).ifPresent(day -> {
            asTheyAre.add(day);
            swapped.add(day);
            keep(texts, day, MANY_TEXTS);
            firstText = firstText.isEmpty() ? text : firstText;
        });
    }

    private static void keep(Set<LocalDate> days, LocalDate day, int enough) {
        if (days.size() < enough) {
            days.add(day);
        }
    }

    /** The first cell that swapping changes, if the cells seem to be swapped. */
    Optional<LocalDate> suspect() {
        boolean areMany = cells.size() == MANY_CELLS && texts.size() == MANY_TEXTS;
        boolean isCloser = areMany ? 2 * swapped.days <= 3 * asTheyAre.days : 2 * swapped.days < asTheyAre.days;
        return firstCell.filter(any -> !isRefuted && !texts.isEmpty() && isCloser);
    }

    String firstText() {
        return firstText;
    }

    static LocalDate swap(LocalDate day) {
        return LocalDate.of(day.getYear(), day.getDayOfMonth(), day.getMonthValue());
    }
}
