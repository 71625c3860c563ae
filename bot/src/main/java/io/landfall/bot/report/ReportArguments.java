package io.landfall.bot.report;

import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The arguments of {@code /report}. */
sealed interface ReportArguments {
    /** A word that can only mean names of files. */
    Pattern FILES = Pattern.compile("[*?{]|\\.\\p{L}\\w*,?$");

    /** Nothing was named: show what there is. */
    record None() implements ReportArguments {}

    /**
     * A report is wanted.
     *
     * @param dataset a declared dataset with a report
     * @param period first and last day; empty for all days
     * @param files a pattern of names; empty for all files
     */
    record Report(String dataset, Optional<Period> period, Optional<String> files) implements ReportArguments {}

    /** It can't be meant like this. */
    record Invalid(String html) implements ReportArguments {}

    /** Days, both inclusive. */
    record Period(LocalDate from, LocalDate to) {}

    /**
     * Reads the words behind the command.
     *
     * @param datasets names of all datasets
     * @param today for words such as {@code last month}
     */
    static ReportArguments of(List<String> words, List<String> datasets, LocalDate today, Texts texts) {
        if (words.isEmpty()) {
            return new None();
        }
        HtmlText text = new HtmlText(texts);
        String dataset = words.get(0);
        if (!datasets.contains(dataset)) {
            return new Invalid(text.say("report.unknown", dataset).markup());
        }
        List<String> names = names(words);
        Optional<String> files = names.size() < 2
                ? names.stream().findFirst()
                : Optional.of(names.stream()
                        .map(name -> isPattern(name) ? name : ReportRequests.pattern(name))
                        .map(pattern -> pattern.replaceFirst("^\\{(.*)}$", "$1"))
                        .collect(Collectors.joining(",", "{", "}")));
        List<String> days =
                words.stream().skip(1).filter(FILES.asPredicate().negate()).toList();
        if (days.isEmpty()) {
            return new Report(dataset, Optional.empty(), files);
        }
        Optional<Period> period = PeriodWords.read(days, today);
        if (period.isEmpty() || period.get().from().isAfter(period.get().to())) {
            return new Invalid(
                    text.say(period.isEmpty() ? "want.days" : "want.order").markup());
        }
        return new Report(dataset, period, files);
    }

    /** The names and patterns among the words behind the command. Several are a list, which may have commas. */
    static List<String> names(List<String> words) {
        return words.stream()
                .skip(1)
                .filter(FILES.asPredicate())
                .map(word -> word.replaceFirst(",$", ""))
                .toList();
    }

    static boolean isPattern(String name) {
        return name.matches(".*[*?{].*");
    }
}
