package io.landfall.bot.chat.file;

import io.landfall.bot.text.HtmlText;
import io.landfall.bot.text.Texts;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Quarantined rows by rule, in words. */
final class RuleText {
    private RuleText() {}

    /** One line a rule, the most frequent first; the rest in one line. */
    static void write(HtmlText text, Map<String, Long> rejects, UnaryOperator<String> titles, int most, Texts texts) {
        List<Map.Entry<String, Long>> sorted = rejects.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .toList();
        for (Map.Entry<String, Long> entry : sorted.subList(0, Math.min(most, sorted.size()))) {
            write(text, entry.getKey(), titles, entry.getValue(), texts);
        }
        if (sorted.size() > most) {
            long rest = sorted.subList(most, sorted.size()).stream()
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            text.text("   ").say("rule.more", rest, sorted.size() - most).line();
        }
    }

    /** The key is {@code <column>:<rule>}; the column is empty for a row that could not be cut into fields. */
    private static void write(HtmlText text, String key, UnaryOperator<String> titles, long rows, Texts texts) {
        int colon = key.lastIndexOf(':');
        text.text("   " + texts.number(rows) + " × ");
        if (colon > 0) {
            text.name(titles.apply(key.substring(0, colon))).text(" ");
        }
        String rule = key.substring(colon + 1);
        String words = texts.name("rule", rule);
        (words.equals(rule) ? text.say("rule.other", texts.rule(rule)) : text.text(words)).line();
    }
}
