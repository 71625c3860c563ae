package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * A formula in which a comma between digits may separate values or be a decimal one, as in {@code LOG([x]*2,5)}.
 *
 * @param separated the formula as it is calculated: {@code LOG([x]*2, 5)}
 * @param decimal the other reading: {@code LOG([x]*2.5)}
 */
public record TwoReadings(String written, String separated, String decimal) {
    /** Empty if the formula has one reading, or none. */
    public static Optional<TwoReadings> of(String formula) {
        return Parser.commasOf(formula)
                .flatMap(DecimalCommas::twoReadings)
                .filter(both -> Parser.commasOf(both.decimal()).isPresent());
    }

    /** A warning for each of these formulas that has two readings, also where the decimal one is taken. */
    public static List<Message> warnings(List<String> formulas) {
        return formulas.stream()
                .flatMap(formula -> of(formula).map(TwoReadings::warning).or(() -> decimalWarning(formula)).stream())
                .toList();
    }

    private static Optional<Message> decimalWarning(String formula) {
        return Parser.commasOf(formula)
                .flatMap(commas -> commas.withBounds().map(other -> message(formula, commas.withPoints(), other)));
    }

    /** Which reading is taken, and how to write each. */
    public Message warning() {
        return message(written, separated, decimal);
    }

    private static Message message(String written, String taken, String other) {
        return Message.of("formula.two-readings")
                .with("formula", written)
                .with("taken", taken)
                .with("other", other);
    }
}
