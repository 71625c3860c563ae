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

    /** A warning for each of these formulas that has two readings. */
    public static List<Message> warnings(List<String> formulas) {
        return formulas.stream()
                .flatMap(formula -> of(formula).map(TwoReadings::warning).stream())
                .toList();
    }

    /** Which reading is taken, and how to write each. */
    public Message warning() {
        return Message.of("formula.two-readings")
                .with("formula", written)
                .with("taken", separated)
                .with("other", decimal);
    }
}
