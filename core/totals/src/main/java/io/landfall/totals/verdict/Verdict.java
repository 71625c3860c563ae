package io.landfall.totals.verdict;

import io.landfall.contract.message.Message;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The verdict of a limit or a run, the worst first. A run has the worst verdict of its limits. */
public enum Verdict {
    FAIL,
    NOT_JUDGED,
    PASS;

    /** The verdict that a {@link ResultTable} names. */
    public static Optional<Verdict> of(String word) {
        return Arrays.stream(values()).filter(each -> each.word().equals(word)).findFirst();
    }

    /** As tables and JSON have it: {@code fail}, {@code not judged} or {@code pass}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The same for people, in lower case. */
    public Message inWords() {
        return switch (this) {
            case FAIL -> Message.of("verdict.word.fail");
            case NOT_JUDGED -> Message.of("verdict.word.not-judged");
            case PASS -> Message.of("verdict.word.pass");
        };
    }
}
