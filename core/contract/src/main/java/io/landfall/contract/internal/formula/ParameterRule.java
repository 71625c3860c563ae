package io.landfall.contract.internal.formula;

import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a dataset expects of one parameter of its runs. The bounds are inclusive.
 *
 * @param name as formulas write it between brackets
 */
public record ParameterRule(String name, Need need, Optional<BigDecimal> atLeast, Optional<BigDecimal> atMost) {

    /** What happens to a run without the parameter. */
    public enum Need {
        /** It waits. */
        REQUIRED,
        /** It is amber. */
        DESIRABLE,
        /** Nothing, also if a formula or a form uses the parameter. */
        OPTIONAL;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public Message inWords() {
            return switch (this) {
                case REQUIRED -> Message.of("parameter.required");
                case DESIRABLE -> Message.of("parameter.desirable");
                case OPTIONAL -> Message.of("parameter.optional");
            };
        }
    }

    /** The rule of a parameter that a formula, a limit or a form uses. */
    public static ParameterRule ofUsed(String name) {
        return new ParameterRule(name, Need.DESIRABLE, Optional.empty(), Optional.empty());
    }

    public boolean isAbout(String other) {
        return FormulaNames.loose(name).equals(FormulaNames.loose(other));
    }

    public boolean admits(BigDecimal value) {
        return atLeast.filter(least -> value.compareTo(least) < 0).isEmpty()
                && atMost.filter(most -> value.compareTo(most) > 0).isEmpty();
    }

    /** Empty if it has none. */
    public List<Message> boundsInWords() {
        return Stream.concat(
                        atLeast.map(least -> Message.of("parameter.at-least").with("bound", least)).stream(),
                        atMost.map(most -> Message.of("parameter.at-most").with("bound", most)).stream())
                .toList();
    }

    /** Its need and its bounds. */
    public Message demand() {
        return Message.of("common.list")
                .with(
                        "items",
                        Stream.concat(Stream.of(need.inWords()), boundsInWords().stream())
                                .toList());
    }

    public Message inWords() {
        return Message.of("parameter.rule").with("name", name).with("demand", demand());
    }
}
