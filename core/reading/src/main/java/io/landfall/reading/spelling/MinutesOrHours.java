package io.landfall.reading.spelling;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.ValueQuestions;
import java.util.List;
import java.util.Optional;

/** Decides whether {@code 01:05} is 65 seconds or 65 minutes. A draft without an answer leaves the topic {@code unit} open. */
public final class MinutesOrHours {
    /** The format of minutes and seconds. */
    public static final String MINUTES = "m:ss";

    private MinutesOrHours() {}

    /** Asks about a column. */
    public static boolean areMinutes(String header, boolean isLikely, Decisions decisions)
            throws UnreadableFileException {
        return decisions.decide(ValueQuestions.clock(header, isLikely)).equals(ValueQuestions.MINUTES);
    }

    /** The spelling of a column that has minutes, or may have them; empty for any other. */
    static Optional<Spelling> of(ColumnEvidence evidence, DatasetContract contract, Decisions decisions)
            throws UnreadableFileException {
        if (!(evidence.column.type() instanceof ColumnType.Time time)) {
            return Optional.empty();
        }
        boolean isDeclared = time.format().startsWith("m");
        String format = isDeclared ? time.format() + ColumnType.OR + MINUTES : "";
        if (contract.reading().open().contains(Question.Kind.UNIT.topic(""))
                && time.format().matches("m:ss|HH?:mm")) {
            format = areMinutes(evidence.column.source(), isDeclared, decisions) ? MINUTES : "H:mm";
        }
        return format.isEmpty()
                ? Optional.empty()
                : Optional.of(new Spelling("", Optional.empty(), format, "", List.copyOf(evidence.missing), List.of()));
    }
}
