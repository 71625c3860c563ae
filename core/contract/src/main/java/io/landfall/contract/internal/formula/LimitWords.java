package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A limit as pages, tables and charts write it, without its channel. */
public record LimitWords(
        Optional<Double> atLeast,
        Optional<Double> atMost,
        double seconds,
        Optional<String> phase,
        Optional<Double> gap,
        Optional<String> atLeastFormula,
        Optional<String> atMostFormula) {

    /** One whose bounds are numbers. */
    public LimitWords(
            Optional<Double> atLeast,
            Optional<Double> atMost,
            double seconds,
            Optional<String> phase,
            Optional<Double> gap) {
        this(atLeast, atMost, seconds, phase, gap, Optional.empty(), Optional.empty());
    }

    public static LimitWords of(Limit limit) {
        return new LimitWords(
                limit.atLeast().map(BigDecimal::doubleValue),
                limit.atMost().map(BigDecimal::doubleValue),
                limit.seconds().doubleValue(),
                limit.phase(),
                limit.gap().map(BigDecimal::doubleValue),
                limit.formulas().atLeast(),
                limit.formulas().atMost());
    }

    public Message whole() {
        List<Message> parts = new ArrayList<>();
        bound(atLeast, atLeastFormula)
                .ifPresent(bound -> parts.add(Message.of("formula.at-least").with("value", bound)));
        bound(atMost, atMostFormula)
                .ifPresent(bound -> parts.add(Message.of("formula.at-most").with("value", bound)));
        phase.ifPresent(name -> parts.add(Message.of("formula.in-phase").with("phase", name)));
        if (seconds > 0) {
            parts.add(Message.of("formula.limit-for").with("seconds", plain(seconds)));
        }
        gap.ifPresent(longest -> parts.add(Message.of("verdict.allowed-gap").with("seconds", plain(longest))));
        return Message.of("common.list").with("items", parts);
    }

    /** A number, or a formula with the value that it has in the run. */
    private static Optional<Object> bound(Optional<Double> value, Optional<String> formula) {
        if (formula.isEmpty()) {
            return value.map(LimitWords::plain);
        }
        return Optional.of(value.map(number -> Message.of("formula.bound")
                        .with("formula", formula.get())
                        .with("value", new Value.Number(plain(number)).shown()))
                .orElse(FormulaWords.written("", formula.get())));
    }

    public Message lower() {
        return new LimitWords(atLeast, Optional.empty(), seconds, phase, Optional.empty()).whole();
    }

    public Message upper() {
        return new LimitWords(Optional.empty(), atMost, seconds, phase, Optional.empty()).whole();
    }

    /** How far a value is beyond the bounds; not positive within them. */
    public double excess(double value) {
        return Math.max(
                value - atMost.orElse(Double.POSITIVE_INFINITY), atLeast.orElse(Double.NEGATIVE_INFINITY) - value);
    }

    /** The usual decimals of a value, or more: 2.5003 must not read as its limit of 2.5, nor 2.4996 as beyond 2.4997. */
    public int digitsOf(double value, int usual) {
        BigDecimal exact = plain(value);
        return IntStream.rangeClosed(usual, exact.scale())
                .filter(digits ->
                        (excess(exact.setScale(digits, RoundingMode.HALF_UP).doubleValue()) > 0) == (excess(value) > 0))
                .findFirst()
                .orElse(usual);
    }

    public static BigDecimal plain(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros();
    }
}
