package io.landfall.cli.combine.generated;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the files of a folder their paths, titles and times of modification. */
final class FolderNames {
    private static final Instant COPIED = Instant.parse("2026-12-15T09:00:00Z");

    private final FolderPlan plan;
    private final Language language;
    private final String stem;
    private final String separator;
    private final boolean senderFirst;

    /** Whose file has the odd name or title. */
    private final String oddSender;

    private final int oddPeriod;

    FolderNames(FolderPlan plan) {
        this.plan = plan;
        Sheet dice = plan.dice;
        dice.begin("names");
        language = dice.language;
        stem = plan.has(FolderHabit.NEUTRAL_WORDS) ? "export" : plan.story.stem(language);
        separator = dice.pick(List.of(" ", "_", "-"));
        senderFirst = dice.chance(50);
        oddSender = dice.pick(plan.senders);
        oddPeriod = plan.has(FolderHabit.NAME_WITHOUT_DATE) || plan.periods == 1
                ? plan.periods - 1
                : dice.between(1, plan.periods - 1);
    }

    /** Without the extension. */
    String path(Delivery file) {
        List<String> parts = new ArrayList<>();
        if (plan.has(FolderHabit.DATES_IN_FOLDERS)) {
            parts.add(date(file.period(), plan.has(FolderHabit.DATES_IN_WORDS)));
        } else if (plan.has(FolderHabit.YEAR_FOLDERS)) {
            parts.add(Integer.toString(plan.lastDay(file.period()).getYear()));
        }
        if (plan.has(FolderHabit.SENDERS_IN_FOLDERS)) {
            parts.add(plan.has(FolderHabit.SENDERS_BELOW_DATES) ? parts.size() : 0, file.sender());
        }
        if (plan.has(FolderHabit.DEEP_FOLDERS)) {
            parts.add(0, word("Received", "Входящие", "Eingang"));
            parts.add(word("files", "файлы", "Dateien"));
        }
        parts.add(name(file) + file.suffix());
        return String.join("/", parts);
    }

    /** Empty if the file has none. */
    String title(Delivery file) {
        if (!plan.has(FolderHabit.DATES_IN_TITLES) && !plan.has(FolderHabit.TITLES_TOO)) {
            return "";
        }
        int period = file.period() - (isOdd(file, FolderHabit.STALE_TITLE) ? 1 : 0);
        return Character.toUpperCase(stem.charAt(0))
                + stem.substring(1)
                + (plan.namesMonths() ? word(" for ", " за ", " für ") : word(" as of ", " на ", " zum "))
                + date(period, true);
    }

    /** The table of a month is saved a few days after it, and any other in the evening of its day. */
    Instant modified(Delivery file, int rankOfPath) {
        if (plan.has(FolderHabit.COPIED_FOLDER)) {
            return COPIED.plusSeconds(rankOfPath);
        }
        boolean later = plan.namesMonths() && plan.story != Story.PRICES && !isOdd(file, FolderHabit.NAME_WITHOUT_DATE);
        return plan.lastDay(file.period())
                .plusDays(later ? 3 : 0)
                .atTime(file.suffix().isEmpty() ? 15 : 17, plan.senders.indexOf(file.sender()))
                .toInstant(ZoneOffset.UTC);
    }

    private String name(Delivery file) {
        String sender = plan.has(FolderHabit.SENDERS_IN_FOLDERS) ? "" : file.sender();
        String name = Stream.of(senderFirst ? sender : stem, senderFirst ? stem : sender, mark(file))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(separator));
        return plan.has(FolderHabit.DOWNLOAD_NAMES) && file.period() > 0 ? name + " (" + file.period() + ")" : name;
    }

    /** What distinguishes the names of one sender's files. */
    private String mark(Delivery file) {
        if (plan.has(FolderHabit.DATES_IN_FOLDERS) || plan.has(FolderHabit.DOWNLOAD_NAMES)) {
            return "";
        }
        if (plan.has(FolderHabit.DATES_IN_TITLES)) {
            return plan.periods == 1 ? "" : Integer.toString(141 + file.period());
        }
        if (isOdd(file, FolderHabit.NAME_WITHOUT_DATE)) {
            return word("latest", "последний", "aktuell");
        }
        return date(file.period(), plan.has(FolderHabit.DATES_IN_WORDS) != isOdd(file, FolderHabit.NAME_IN_OTHER_FORM));
    }

    private boolean isOdd(Delivery file, FolderHabit habit) {
        return plan.has(habit) && file.sender().equals(oddSender) && file.period() == oddPeriod;
    }

    private String date(int period, boolean inWords) {
        LocalDate day = plan.lastDay(period);
        String pattern;
        if (inWords) {
            pattern = plan.namesMonths() ? "LLLL uuuu" : word("d MMMM uuuu", "dd.MM.uuuu", "dd.MM.uuuu");
        } else {
            pattern = plan.namesMonths() ? "uuuu-MM" : "uuuu-MM-dd";
        }
        return DateTimeFormatter.ofPattern(
                        plan.has(FolderHabit.COMPACT_DATES) ? pattern.replace("-", "") : pattern, language.locale())
                .format(day);
    }

    private String word(String english, String russian, String german) {
        return language.words(english, russian, german).get(0);
    }
}
