package io.landfall.cli;

import io.landfall.cli.Word.Group;
import io.landfall.cli.Word.Needs;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Verb;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Lists verbs without loading their classes. */
final class Overview {
    private Overview() {}

    /** The summaries by verb, of those in a group that need no more than is available. */
    private static Map<String, String> summaries(Group group, Needs available) {
        Map<String, String> summaries = new LinkedHashMap<>();
        for (Word word : Word.values()) {
            if (word.group == group && word.needs.compareTo(available) <= 0) {
                summaries.put(word.word(), word.summary);
            }
        }
        for (Verb verb : Verb.all(Verb.Trait.TERMINAL)) {
            Group its = verb.required().contains(Argument.DATASET) ? Group.DATA : Group.OPERATION;
            if (its == group && Word.of(verb.word()).isEmpty()) {
                summaries.put(verb.word(), verb.purpose().english());
            }
        }
        return summaries;
    }

    static List<String> words(Needs available) {
        return Stream.of(Group.values())
                .flatMap(group -> summaries(group, available).keySet().stream())
                .toList();
    }

    static String text(Needs available) {
        StringBuilder text = new StringBuilder("""
                Usage: ./landfall <verb> [options]
                Copies, checks and stores the files that people put into a folder, and makes reports.
                """);
        for (Group group : Group.values()) {
            Map<String, String> summaries = summaries(group, available);
            if (!summaries.isEmpty()) {
                text.append("\n" + group.name().charAt(0)
                        + group.name().substring(1).toLowerCase(Locale.ROOT) + "\n");
            }
            summaries.forEach((word, summary) -> text.append("  %-12s %s\n".formatted(word, summary)));
        }
        return text
                + "\nEvery verb has --help. Settings are environment variables or lines in .env; see .env.example.\n";
    }
}
