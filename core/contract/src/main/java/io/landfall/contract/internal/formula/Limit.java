package io.landfall.contract.internal.formula;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a channel or a figure must keep to. A value strictly beyond it is an exceedance, and its row is stored.
 *
 * @param column the name of the channel; for a figure its name, or else its formula
 * @param atLeast empty for a formula, until a run gives it a value by {@link #between}
 * @param seconds the least duration of an exceedance
 * @param phase the only one in which it applies
 * @param gap the seconds of the longest gap between readings that it allows
 */
public record Limit(
        String column,
        Optional<BigDecimal> atLeast,
        Optional<BigDecimal> atMost,
        BigDecimal seconds,
        Optional<String> phase,
        Optional<BigDecimal> gap,
        Formulas formulas) {
    /** The custom property of the dataset. */
    public static final String PROPERTY = "landfall.limits";

    /**
     * The parts of a limit that are calculated for each run, in the language of figures.
     *
     * @param figure what is judged in place of a channel
     * @param named the named figures that they use, also through each other
     */
    public record Formulas(
            Optional<String> figure, Optional<String> atLeast, Optional<String> atMost, List<NamedFigure> named) {
        public static final Formulas NONE =
                new Formulas(Optional.empty(), Optional.empty(), Optional.empty(), List.of());

        /** The figure and the bounds. */
        public List<String> own() {
            return Stream.of(figure, atLeast, atMost).flatMap(Optional::stream).toList();
        }

        /** The columns and parameters that they read, as written. */
        public List<String> names() {
            return Stream.concat(own().stream(), named.stream().map(NamedFigure::formula))
                    .flatMap(formula -> FormulaText.names(formula).stream())
                    .filter(name -> NamedFigure.called(name, named).isEmpty())
                    .distinct()
                    .toList();
        }
    }

    /** One on a channel with fixed bounds, which allows no gap. */
    public Limit(
            String column,
            Optional<BigDecimal> atLeast,
            Optional<BigDecimal> atMost,
            BigDecimal seconds,
            Optional<String> phase) {
        this(column, atLeast, atMost, seconds, phase, Optional.empty(), Formulas.NONE);
    }

    @JsonIgnore
    public boolean isOfFigure() {
        return formulas.figure.isPresent();
    }

    /** The same with the bounds of one run. */
    public Limit between(Optional<BigDecimal> least, Optional<BigDecimal> most) {
        return new Limit(column, least, most, seconds, phase, gap, formulas);
    }

    /** The same for comparisons, with its figure and the named figures written in another way. */
    Limit respelled(UnaryOperator<String> formula) {
        Optional<String> figure = formulas.figure.map(formula);
        List<NamedFigure> named = formulas.named.stream()
                .map(each -> new NamedFigure(each.name(), formula.apply(each.formula())))
                .toList();
        return new Limit(
                figure.orElse(column),
                atLeast,
                atMost,
                seconds,
                phase,
                gap,
                new Formulas(figure, formulas.atLeast, formulas.atMost, named));
    }
}
