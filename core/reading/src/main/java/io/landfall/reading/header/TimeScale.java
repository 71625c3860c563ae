package io.landfall.reading.header;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.Frame;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks about a run whose elapsed time names no unit, and has steps that don't suit the unit of its dataset. */
public final class TimeScale {
    private static final int MAX_ROWS = 20;

    /** Steps of so many seconds are rather microseconds. */
    private static final int LONG_STEP = 2_000;

    private TimeScale() {}

    /** Whether the files of a contract need this check. */
    public static boolean isUnstated(DatasetContract contract) {
        return Recording.of(contract)
                        .filter(run -> run.time() instanceof TimeBase.Elapsed time && !time.since1970())
                        .map(run -> contract.columns()
                                .get(contract.indexOf(run.time().column())))
                        .filter(column -> !column.isComputed() && !namesUnit(column.source()))
                        .isPresent()
                && !contract.csv().header().unitsLine();
    }

    static void check(DatasetContract contract, Frame frame, int[] columnOfField, Decisions decisions)
            throws UnreadableFileException {
        Optional<TimeBase> base = Recording.of(contract).map(Recording::time);
        if (base.isEmpty() || !(base.get() instanceof TimeBase.Elapsed time) || time.since1970()) {
            return;
        }
        int field = IntStream.of(columnOfField).boxed().toList().indexOf(contract.indexOf(time.column()));
        if (field < 0 || namesUnit(frame.names().get(field) + " " + frame.unit(field))) {
            return;
        }
        double[] times = frame.below().stream()
                .limit(MAX_ROWS)
                .flatMap(row -> WrittenNumber.of(row.text(field)).stream())
                .flatMap(number -> Stream.of(".", ",")
                        .flatMap(sign -> number.value(sign).stream())
                        .sorted()
                        .limit(1))
                .mapToDouble(BigDecimal::doubleValue)
                .distinct()
                .toArray();
        boolean isOdd = times.length > 2
                && IntStream.range(1, times.length)
                        .mapToDouble(row -> times[row] - times[row - 1])
                        .allMatch(step -> time.unit().divisor() > 1 ? step < 1 : step >= LONG_STEP);
        if (isOdd) {
            decisions.decide(ValueQuestions.timeScale(
                    time.column(), frame.names().get(field), time.declaredUnit(), time.unit()));
        }
    }

    private static boolean namesUnit(String header) {
        return Stream.of(Vocabulary.wordsOf(header).split(" ", -1))
                .anyMatch(word -> Unit.of(word).isPresent());
    }
}
