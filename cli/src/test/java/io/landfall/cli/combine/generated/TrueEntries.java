package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Makes the true table of a folder. A row has values for all columns that any habit may show. */
final class TrueEntries {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private final FolderPlan plan;
    private final Sheet dice;
    private final List<Entry> entries = new ArrayList<>();
    private final String prefix;
    private final int firstNumber;
    private final int size;
    private final List<String> names;
    private final List<BigDecimal> prices;

    private TrueEntries(FolderPlan plan) {
        this.plan = plan;
        dice = plan.dice;
        dice.begin("entries");
        prefix = dice.pick(List.of("", "", "00", "A-", "KX", "7/"));
        firstNumber = dice.between(1000, 9000);
        size = dice.between(6, 16);
        names = new ArrayList<>(Vocabulary.of(plan.story.hasItems() ? Field.PRODUCT : Field.PARTY, dice.language));
        Collections.shuffle(names, dice.random);
        prices = names.stream().map(name -> TrueTable.money(dice, 2)).toList();
    }

    static List<Entry> of(FolderPlan plan) {
        TrueEntries table = new TrueEntries(plan);
        for (String sender : plan.senders) {
            if (plan.story.hasEvents()) {
                table.addEvents(sender);
            } else if (plan.story.hasItems()) {
                table.addItems(sender);
            } else {
                table.addReadings(sender);
            }
        }
        return table.entries;
    }

    /** Returns the row with a figure that differs by up to a third. */
    static Entry revised(FolderPlan plan, Entry entry) {
        BigDecimal old = entry.figure(plan.story.figure());
        BigDecimal step =
                old.multiply(BigDecimal.valueOf(plan.dice.between(2, 33), 2)).setScale(old.scale(), RoundingMode.UP);
        boolean down = plan.dice.chance(50) && step.compareTo(old) < 0;
        return entry.with(plan.story.figure(), new Cell.Figure(down ? old.subtract(step) : old.add(step)));
    }

    private void addEvents(String sender) {
        int number = firstNumber + (plan.has(FolderHabit.SHARED_NUMBERS) ? 0 : 10_000 * plan.senders.indexOf(sender));
        for (int period = plan.story == Story.OVERLAPPING ? -1 : 0; period < plan.periods; period++) {
            for (LocalDate day : days(period)) {
                Map<Field, Cell> values = new EnumMap<>(Field.class);
                int purpose = dice.between(0, 7);
                values.put(Field.DATE, new Cell.Day(day));
                values.put(Field.DOCUMENT, new Cell.Text(prefix + number));
                values.put(Field.PARTY, new Cell.Text(dice.pick(names.subList(0, size))));
                values.put(Field.PURPOSE, word(Field.PURPOSE, purpose));
                values.put(Field.ARTICLE, new Cell.Text(Integer.toString(410_000 + 1_310 * purpose)));
                values.put(Field.QUANTITY, count(12));
                values.put(Field.AMOUNT, new Cell.Figure(TrueTable.money(dice, 3)));
                values.put(Field.COMMENT, new Cell.Text(dice.word("booked", "проведено", "gebucht")));
                entries.add(new Entry(sender, day, number, values));
                // A gap leaves a number for a row that is cancelled.
                number += plan.has(FolderHabit.CANCELLED_ROW) ? 2 : 1;
            }
        }
    }

    private List<LocalDate> days(int period) {
        int rows = switch (plan.story) {
            case CUMULATIVE -> 5;
            case OVERLAPPING -> dice.between(3, 8);
            default -> size + dice.between(-1, 4);
        };
        int length = (int) ChronoUnit.DAYS.between(plan.firstDay(period), plan.lastDay(period));
        return IntStream.range(0, rows)
                .mapToObj(row -> plan.firstDay(period).plusDays(dice.between(0, length)))
                .sorted()
                .toList();
    }

    private void addItems(String sender) {
        List<Entry> items = new ArrayList<>();
        IntStream.range(0, size).forEach(number -> items.add(item(sender, number)));
        for (int period = 0; period < plan.periods; period++) {
            if (period > 0) {
                changeItems(items);
            }
            if (period > 0 && plan.has(FolderHabit.ITEMS_COME_AND_GO)) {
                items.remove(dice.between(0, items.size() - 1));
                items.add(item(sender, size + period));
            }
            for (Entry item : items) {
                entries.add(new Entry(sender, plan.lastDay(period), item.number(), item.values()));
            }
        }
    }

    private Entry item(String sender, int number) {
        Map<Field, Cell> values = new EnumMap<>(Field.class);
        values.put(Field.ARTICLE, new Cell.Text(prefix + (firstNumber + 7 * number)));
        values.put(Field.PRODUCT, new Cell.Text(names.get(number)));
        values.put(Field.UNIT, word(Field.UNIT, number));
        values.put(Field.PRICE, new Cell.Figure(prices.get(number)));
        values.put(Field.QUANTITY, count(400));
        values.put(Field.AMOUNT, new Cell.Figure(TrueTable.money(dice, 3)));
        return new Entry(sender, plan.lastDay(0), number, values);
    }

    private void changeItems(List<Entry> items) {
        if (plan.has(FolderHabit.SAME_PRICES) || plan.has(FolderHabit.EQUAL_LISTS)) {
            return;
        }
        int certain = dice.between(0, items.size() - 1);
        for (int i = 0; i < items.size(); i++) {
            if (plan.story == Story.LISTS) {
                items.set(i, revised(plan, items.get(i)).with(Field.QUANTITY, count(400)));
            } else if (i == certain || plan.has(FolderHabit.ALL_STOCK_MOVES) || dice.chance(20)) {
                items.set(i, revised(plan, items.get(i)));
            }
        }
    }

    private void addReadings(String sender) {
        for (int period = 0; period < plan.periods; period++) {
            LocalDate day = plan.lastDay(period);
            int temperature = dice.between(2000, 6000);
            for (int second = 0; second < size + 14; second++) {
                temperature += dice.between(-20, 60);
                entries.add(new Entry(
                        sender,
                        day,
                        second,
                        Map.of(
                                Field.TIME, new Cell.Text(TIME.format(day.atTime(10, 0, second))),
                                Field.TEMPERATURE, new Cell.Figure(BigDecimal.valueOf(temperature, 2)),
                                Field.PRESSURE, new Cell.Figure(BigDecimal.valueOf(dice.between(380, 420), 2)))));
            }
        }
    }

    private Cell count(int max) {
        return new Cell.Figure(BigDecimal.valueOf(dice.between(1, max)));
    }

    private Cell word(Field field, int index) {
        List<String> words = Vocabulary.of(field, dice.language);
        return new Cell.Text(words.get(index % words.size()));
    }
}
