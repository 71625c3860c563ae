package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.Limit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Parser;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses limits. What the functions and texts of a figure mean is checked with the contract's SQL.
 *
 * @param phases the names of those that the contract marks
 * @param sql may add a column that has a limit
 */
record LimitParser(
        ContractDocument document,
        ContractProblems problems,
        Map<String, Column> columns,
        List<String> phases,
        List<NamedFigure> figures,
        ContractSql sql) {

    Limit read(JsonPointer place) {
        Optional<String> figure = text(place, "figure").map(String::strip);
        String subject = figure.isPresent() ? figureTitle(place, figure.get()) : channel(place);
        Optional<String> formula = figure.map(
                any -> NamedFigure.called(subject, figures).isPresent() ? FormulaText.bracketed(subject) : subject);
        Limit.Formulas formulas = formulas(formula, boundFormula(place, "atLeast"), boundFormula(place, "atMost"));
        Optional<BigDecimal> least = number(place, "atLeast");
        Optional<BigDecimal> most = number(place, "atMost");
        if (Stream.of(least, most, formulas.atLeast(), formulas.atMost()).allMatch(Optional::isEmpty)) {
            problems.missing(place, "atMost", "is missing; a limit needs atMost, atLeast or both");
        } else if (least.isPresent() && most.isPresent() && least.get().compareTo(most.get()) > 0) {
            problems.value(place.appendProperty("atLeast"), "is above atMost; change one of them");
        }
        BigDecimal seconds = number(place, "seconds").orElse(BigDecimal.ZERO);
        return new Limit(subject, least, most, seconds, phase(place), number(place, "gap"), formulas);
    }

    private String channel(JsonPointer place) {
        String name = text(place, "column").orElse("");
        Column column = columns.get(name);
        if (!document.at(place).has("column")) {
            problems.missing(place, "column", "is missing; a limit needs a column or a figure");
        } else if (column == null ? !sql.mayAdd(name) : !column.type().isNumber()) {
            problems.value(
                    place.appendProperty("column"),
                    MessageExcerpt.quoted(name) + " is not a column of numbers"
                            + (column == null ? NearestName.hint(name, columns.keySet()) : ""));
        }
        return name;
    }

    /** The name of the named figure that is meant, with or without brackets; else the formula. */
    private String figureTitle(JsonPointer place, String written) {
        Stream.of("column", "seconds", "phase")
                .filter(document.at(place)::has)
                .forEach(
                        key -> problems.value(
                                place.appendProperty(key),
                                "is for limits on channels; leave it out. A figure names its phase itself, as in MAX([load]; \"climb\")"));
        JsonPointer at = place.appendProperty("figure");
        List<String> names = FormulaText.names(written);
        boolean isOneName =
                names.size() == 1 && FormulaText.tokens(written).get(0).end() == written.length();
        Optional<NamedFigure> named = NamedFigure.called(written, figures)
                .or(() -> isOneName ? NamedFigure.called(names.get(0), figures) : Optional.empty());
        String title = named.map(NamedFigure::name).orElse(written);
        if (columns.containsKey(title)) { // the result tables could not distinguish the two
            problems.value(at, "is the name of a column; write 'column' in place of 'figure', or rename the figure");
        } else if (named.isEmpty() && !written.matches("(?s).*[(\\[].*")) {
            problems.value(
                    at,
                    MessageExcerpt.quoted(written) + " is neither a named figure nor a formula"
                            + NearestName.hint(
                                    written,
                                    figures.stream().map(NamedFigure::name).toList()));
        } else if (named.isEmpty()) {
            checkGrammar(at, written);
        }
        return title;
    }

    private Optional<String> boundFormula(JsonPointer place, String key) {
        Optional<String> formula = text(place, key);
        if (formula.isPresent()) {
            checkGrammar(place.appendProperty(key), formula.get());
            FormulaNames known = Column.formulaNames(columns.values());
            formulas(Optional.empty(), formula, Optional.empty()).names().stream()
                    .filter(name -> !known.find(name).isEmpty())
                    .forEach(name -> problems.value(
                            place.appendProperty(key),
                            "reads the column " + MessageExcerpt.quoted(name)
                                    + "; a bound is a number or a formula of parameters"));
        }
        return formula;
    }

    private void checkGrammar(JsonPointer place, String formula) {
        try {
            Parser.parse(formula);
        } catch (FormulaException e) {
            problems.value(place, "has a mistake at character " + (e.mistake().offset() + 1) + ": " + e.getMessage());
        }
    }

    private Limit.Formulas formulas(Optional<String> figure, Optional<String> least, Optional<String> most) {
        Set<NamedFigure> used = new LinkedHashSet<>();
        Stream.of(figure, least, most).flatMap(Optional::stream).forEach(formula -> collect(formula, used));
        return new Limit.Formulas(figure, least, most, List.copyOf(used));
    }

    private void collect(String formula, Set<NamedFigure> used) {
        for (String name : FormulaText.names(formula)) {
            Optional<NamedFigure> figure = NamedFigure.called(name, figures);
            if (figure.isPresent() && used.add(figure.get())) {
                collect(figure.get().formula(), used);
            }
        }
    }

    private Optional<String> phase(JsonPointer place) {
        Optional<String> phase = text(place, "phase");
        if (phase.isPresent() && !phases.isEmpty() && !phases.contains(phase.get())) {
            problems.value(
                    place.appendProperty("phase"),
                    MessageExcerpt.quoted(phase.get()) + " is not one of the phases"
                            + NearestName.hint(phase.get(), phases));
        }
        return phase;
    }

    private Optional<String> text(JsonPointer owner, String key) {
        return document.text(owner.appendProperty(key));
    }

    private Optional<BigDecimal> number(JsonPointer owner, String key) {
        return EvaluationParser.number(document.at(owner).path(key));
    }
}
