package io.landfall.cli;

import io.landfall.cli.Word.Needs;
import io.landfall.cli.context.VerbLine;
import io.landfall.contract.command.Verb;
import java.util.List;
import java.util.stream.Stream;

/** Lists verbs without loading their classes. */
final class Overview {
    /** With the text around them and the next prompt, these fit a terminal of 24 lines and 80 columns. */
    private static final List<Group> DAILY = List.of(
            new Group("Start", "combine demo up down"),
            new Group("Every day", "status accept answer rejects history undo close report sql"));

    /** Each {@link Word} and each {@link Verb} for the terminal, by what it acts on. */
    private static final List<Group> ALL = List.of(
            new Group("Your own files, while nothing runs", "combine draft try"),
            new Group("Processes", "demo up serve down status logs"),
            new Group("Contracts", "contracts accept check apply"),
            new Group("Datasets", "history undo pause resume delete"),
            new Group("Files that wait or need attention", "answer confirm include dismiss fail"),
            new Group("Stored files", "withdraw replace reinstate reprocess verify erase"),
            new Group("Rejected rows", "rejects substitute unsubstitute drop"),
            new Group("Current rows", "sql export publish cql notebooks"),
            new Group("Senders, APIs and topics", "attribute excuse unlink fetch send"),
            new Group("Periods and reports", "close reopen report"),
            new Group("The installation", "install doctor login backup restore janitor clean"),
            new Group("The streaming job", "deployments redeploy rollback rescale savepoint"),
            new Group("The command line", "help completion"),
            new Group("The source code", "build test chaos bench fuzz"));

    private record Group(String heading, String verbs) {
        /** Those that need no more than is available. */
        List<String> words(Needs available) {
            return Stream.of(verbs.split(" ", -1))
                    .filter(word -> Word.of(word).stream().allMatch(own -> own.needs.compareTo(available) <= 0))
                    .toList();
        }
    }

    private Overview() {}

    static List<String> words(Needs available) {
        return ALL.stream().flatMap(group -> group.words(available).stream()).toList();
    }

    static String daily(Needs available) {
        return text(DAILY, available, "  %-8s %s\n")
                + "\n./landfall help all lists every verb; ./landfall help <verb> explains one.\n";
    }

    static String all(Needs available) {
        return text(ALL, available, "  %-12s %s\n")
                + "\nEvery verb has --help. Settings are environment variables or lines in .env; see .env.example.\n";
    }

    static String jar() {
        return text(List.of(new Group("Verbs", "combine draft check try")), Needs.LIBRARIES, "  %-8s %s\n")
                + "  help     Show this, or the options of a verb\n  version  Print the version";
    }

    private static String text(List<Group> groups, Needs available, String lineFormat) {
        StringBuilder text = new StringBuilder("""
                Usage: %s <verb> [options]
                Turns the files that people send into checked tables, totals and reports.
                """.formatted(VerbLine.program()));
        for (Group group : groups) {
            List<String> words = group.words(available);
            if (!words.isEmpty()) {
                text.append("\n" + group.heading() + "\n");
            }
            words.forEach(word -> text.append(lineFormat.formatted(word, summary(word))));
        }
        return text.toString();
    }

    private static String summary(String word) {
        return Word.of(word)
                .map(own -> own.summary)
                .orElseGet(() -> Verb.of(word).orElseThrow().purpose().english());
    }
}
