package io.landfall.bot.chat.command;

import io.landfall.bot.chat.outgoing.Button;
import io.landfall.contract.layout.FileRef;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a button about a period of a dataset carries. A name may be too long for a button, so it has the hashes of names.
 *
 * @param period the id of a period, {@link #LATEST} or {@link #ALL_TIME}
 * @param form the hash of a saved form's name; empty for the standard report
 */
public record PeriodLink(Step step, String dataset, String period, String form) {
    public static final String WORD = "period";
    public static final String LATEST = "";
    public static final String ALL_TIME = "all";

    /** What the button does. Messages keep their buttons, so these names never change. */
    public enum Step {
        /** Shows the totals in a new message. */
        OPEN,
        TOTALS,
        STATEMENT,
        REPORTS,
        /** Asks whether to close the period, or to reopen it. */
        ASK,
        CLOSE,
        REOPEN,
        REPORT,
        /** Brings the changes that wait because a period is closed. */
        HELD
    }

    public static PeriodLink of(Step step, String dataset, String period) {
        return new PeriodLink(step, hash(dataset), period, "");
    }

    /** Empty if no button carries this. */
    public static Optional<PeriodLink> read(String argument) {
        String[] parts = argument.split(":", -1);
        return Stream.of(Step.values())
                .filter(step -> parts.length == 4 && step.name().equalsIgnoreCase(parts[0]))
                .findFirst()
                .map(step -> new PeriodLink(step, parts[1], parts[2], parts[3]));
    }

    public static String hash(String name) {
        return FileRef.idOf(WORD, name);
    }

    public PeriodLink to(Step other) {
        return new PeriodLink(other, dataset, period, "");
    }

    public PeriodLink in(String otherPeriod) {
        return new PeriodLink(step, dataset, otherPeriod, form);
    }

    public PeriodLink withForm(String name) {
        return new PeriodLink(step, dataset, period, hash(name));
    }

    public Button button(String label) {
        return new Button(label, String.join(":", WORD, step.name().toLowerCase(Locale.ROOT), dataset, period, form));
    }
}
