package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.FolderHabit.Look;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What a seed decides about a folder before there is a row: its story, habits, senders and periods. */
final class FolderPlan {
    /** The share of folders that draw only clean habits, among those whose story can be clean. */
    private static final int CLEAN_PERCENT = 35;

    final long seed;

    /** Gives the language and the random numbers. It has no lines. */
    final Sheet dice;

    final Story story;
    final Set<FolderHabit> habits = EnumSet.noneOf(FolderHabit.class);

    /** One empty name if the folder has no senders. */
    final List<String> senders;

    /** The number of files that each sender sends in turn. */
    final int periods;

    private final LocalDate start;

    FolderPlan(long seed) {
        this.seed = seed;
        dice = new Sheet(seed);
        dice.begin("story");
        story = Story.draw(dice);
        boolean clean = !story.repeatsRows() && dice.chance(CLEAN_PERCENT);
        for (FolderHabit habit : FolderHabit.values()) {
            if ((habit.look() == Look.CLEAN || !clean) && habit.isDrawn(this)) {
                habits.add(habit);
            }
        }
        dice.begin("size");
        senders = drawSenders();
        periods = has(FolderHabit.ONE_FILE_PER_SENDER) ? 1 : hasSenders() ? dice.between(2, 3) : dice.between(3, 5);
        start = drawStart();
    }

    boolean has(FolderHabit habit) {
        return habits.contains(habit);
    }

    boolean hasSenders() {
        return has(FolderHabit.SENDERS) || story == Story.RIGS;
    }

    Look look() {
        Look worst = habits.stream()
                .map(FolderHabit::look)
                .max(Comparator.naturalOrder())
                .orElse(Look.CLEAN);
        return worst == Look.CLEAN && story.repeatsRows() ? Look.UNTIDY : worst;
    }

    String series() {
        return has(FolderHabit.VALUES_ARE_BALANCES) ? "snapshots" : story.series();
    }

    /** Whether a name or title gives a month, and no day. */
    boolean namesMonths() {
        return story == Story.MONTHLY || story == Story.LISTS || story == Story.PRICES;
    }

    /** The first file of {@link Story#OVERLAPPING} begins with the period -1. */
    LocalDate firstDay(int period) {
        if (has(FolderHabit.DAILY) || story == Story.RIGS) {
            return start.plusDays(period);
        }
        return has(FolderHabit.WEEKLY) || story == Story.OVERLAPPING
                ? start.plusWeeks(period)
                : start.plusMonths(period);
    }

    LocalDate lastDay(int period) {
        return firstDay(period + 1).minusDays(1);
    }

    private List<String> drawSenders() {
        if (story == Story.RIGS) {
            return dice.language.words("Rig A|Rig B", "Стенд А|Стенд Б", "Prüfstand A|Prüfstand B");
        }
        if (!hasSenders()) {
            return List.of("");
        }
        List<String> names = new ArrayList<>(Vocabulary.of(Field.GROUP, dice.language));
        Collections.shuffle(names, dice.random);
        return List.copyOf(names.subList(0, has(FolderHabit.ONE_FILE_PER_SENDER) ? dice.between(3, 5) : 2));
    }

    private LocalDate drawStart() {
        if (has(FolderHabit.NEW_YEAR)) {
            return LocalDate.of(2025, 11, 1);
        }
        if (story == Story.CUMULATIVE && !has(FolderHabit.WEEKLY)) {
            return dice.firstDay.withMonth(1);
        }
        return has(FolderHabit.DAILY) || story == Story.RIGS || story == Story.OVERLAPPING
                ? dice.firstDay.plusDays(dice.between(0, 27))
                : dice.firstDay;
    }
}
