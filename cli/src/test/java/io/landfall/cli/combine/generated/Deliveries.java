package io.landfall.cli.combine.generated;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Splits a true table into files. The last file that has a row has its true state; earlier ones may differ. */
final class Deliveries {
    /** By period, then by sender. A further file follows its original. */
    final List<Delivery> files = new ArrayList<>();

    final List<Entry> expected;

    private final FolderPlan plan;
    private final Sheet dice;

    Deliveries(FolderPlan plan) {
        this.plan = plan;
        dice = plan.dice;
        expected = new ArrayList<>(TrueEntries.of(plan));
        dice.begin("deliveries");
        plan.senders.forEach(this::split);
        files.sort(Comparator.comparingInt(Delivery::period));
        if (plan.has(FolderHabit.CORRECTED_COPY)) {
            addCorrection(pick("correction"));
        }
        if (plan.has(FolderHabit.SECOND_LIST)) {
            addSecondList(pick("second list"));
        }
        if (plan.has(FolderHabit.EXACT_COPY)) {
            int index = pick("copy");
            Delivery original = files.get(index);
            String suffix = original.suffix() + dice.word(" - Copy", " - копия", " - Kopie");
            files.add(index + 1, original.with(suffix, original.entries()));
        }
    }

    private int pick(String step) {
        dice.begin(step);
        return dice.between(0, files.size() - 1);
    }

    /** Goes back in time, and undoes the revisions of each file. */
    private void split(String sender) {
        List<Entry> known = new ArrayList<>(
                expected.stream().filter(entry -> entry.sender().equals(sender)).toList());
        for (int period = plan.periods - 1; period >= 0; period--) {
            LocalDate first = firstDay(period);
            LocalDate last = plan.lastDay(period);
            known.removeIf(entry -> entry.date().isAfter(last));
            List<Entry> shown = known.subList(
                    (int) known.stream()
                            .filter(entry -> entry.date().isBefore(first))
                            .count(),
                    known.size());
            boolean repeated =
                    period < plan.periods - 1 && !firstDay(period + 1).isAfter(last);
            files.add(new Delivery(sender, period, "", repeated ? earlier(shown, firstDay(period + 1)) : shown));
        }
    }

    private LocalDate firstDay(int period) {
        return switch (plan.story) {
            case OVERLAPPING -> plan.firstDay(period - 1);
            case CUMULATIVE -> plan.has(FolderHabit.NEW_YEAR) && period >= 2 ? plan.firstDay(2) : plan.firstDay(0);
            default -> plan.firstDay(period);
        };
    }

    /** Changes the figures of rows that the next file repeats, and returns the rows as the earlier file shows them. */
    private List<Entry> earlier(List<Entry> rows, LocalDate repeatedFrom) {
        int first = (int)
                rows.stream().filter(row -> row.date().isBefore(repeatedFrom)).count();
        int certain = dice.between(first, rows.size() - 1);
        for (int i = first; i < rows.size(); i++) {
            if (plan.has(FolderHabit.STRONG_REVISIONS) || (plan.has(FolderHabit.WEAK_REVISIONS) && i == certain)) {
                rows.set(i, TrueEntries.revised(plan, rows.get(i)));
            }
        }
        List<Entry> shown = new ArrayList<>(rows);
        for (int i = shown.size() - 2; i < shown.size() && plan.has(FolderHabit.PENDING_ROWS); i++) {
            shown.set(i, shown.get(i).with(Field.COMMENT, new Cell.Text(dice.word("pending", "в обработке", "offen"))));
        }
        if (plan.has(FolderHabit.CANCELLED_ROW)) {
            shown.add(shown.size() - 2, cancelled(shown.get(shown.size() - 3)));
        }
        return shown;
    }

    private Entry cancelled(Entry before) {
        String document = ((Cell.Text) before.values().getOrDefault(Field.DOCUMENT, Cell.empty())).text();
        int number = before.number() + 1;
        return new Entry(before.sender(), before.date(), number, before.values())
                .with(Field.DOCUMENT, new Cell.Text(document.replace("" + before.number(), "" + number)))
                .with(Field.PARTY, new Cell.Text(dice.pick(Vocabulary.of(Field.PARTY, dice.language))))
                .with(Field.AMOUNT, new Cell.Figure(TrueTable.money(dice, 3)));
    }

    private void addCorrection(int index) {
        Delivery right = files.get(index);
        List<Integer> positions = new ArrayList<>(
                IntStream.range(0, right.entries().size()).boxed().toList());
        Collections.shuffle(positions, dice.random);
        List<Integer> wrong = plan.has(FolderHabit.ALL_FIGURES_CORRECTED) ? positions : positions.subList(0, 2);
        List<Entry> original = new ArrayList<>(right.entries());
        wrong.forEach(position -> original.set(position, TrueEntries.revised(plan, original.get(position))));
        files.set(index, right.with("", original));
        files.add(
                index + 1,
                plan.has(FolderHabit.ONLY_CORRECTED_ROWS)
                        ? right.with(
                                dice.word(" corrections", " исправления", " Korrekturen"),
                                wrong.stream()
                                        .sorted()
                                        .map(right.entries()::get)
                                        .toList())
                        : right.with(
                                dice.word(" corrected| v2| revised", " (испр)| v2", " korrigiert| v2"),
                                right.entries()));
    }

    private void addSecondList(int index) {
        Delivery first = files.get(index);
        List<Entry> second = first.entries().stream()
                .map(entry -> TrueEntries.revised(plan, new Entry("b", entry.date(), entry.number(), entry.values())))
                .toList();
        files.add(index + 1, first.with(" b", second));
        expected.addAll(second);
        if (plan.has(FolderHabit.SECOND_LIST_REPLACES)) {
            expected.removeAll(first.entries());
        }
    }
}
