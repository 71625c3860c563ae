package io.landfall.bot.chat.file;

import io.landfall.bot.text.HtmlText;
import io.landfall.contract.message.Message;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The verdicts of runs in the chat. */
final class VerdictText {
    private VerdictText() {}

    /** What replaces the mark of a stored file, since a green one would be read as a pass. */
    static Optional<String> mark(Verdict verdict) {
        return switch (verdict) {
            case FAIL -> Optional.of("🔴");
            case NOT_JUDGED -> Optional.of("⚪");
            case PASS -> Optional.empty();
        };
    }

    /** How many runs have each verdict, the worst first. */
    static Message counts(SortedMap<Verdict, Long> runs) {
        List<Message> counts = runs.entrySet().stream()
                .map(each -> Message.of("verdict.count")
                        .with("verdict", each.getKey().inWords())
                        .with("runs", each.getValue()))
                .toList();
        return Message.of("verdict.counts").with("counts", counts);
    }

    static boolean fails(RunVerdict run) {
        return run.verdict() == Verdict.FAIL;
    }

    /** A line for each reason. */
    static HtmlText writeReasons(HtmlText text, RunVerdict run) {
        return run.reasons().isEmpty()
                ? text
                : text.sentences(Message.of("common.lines").with("lines", run.eachReason()))
                        .line();
    }
}
