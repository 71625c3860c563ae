package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Phases;
import io.landfall.contract.internal.recording.Recording;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the columns, phases and figures of one dataset are in another. Columns match by title or header, never by their names in SQL.
 * An obstacle is the reason, for people, why there is no counterpart.
 */
final class Counterparts {
    private final DatasetContract source;
    private final FormulaNames sourceNames;
    private final FormulaNames targetNames;
    private final List<String> visible;
    private final Texts texts;

    /** By the names of the source's columns. */
    private final Map<String, Counterpart> columns = new HashMap<>();

    private final Map<String, String> obstacles = new HashMap<>();
    private final Set<String> phases = new HashSet<>();
    private final Set<String> figures = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> titles = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private record Counterpart(String name, String spelling) {}

    Counterparts(DatasetContract source, DatasetContract target, List<DatasetContract> visible, Texts texts) {
        this.source = source;
        this.sourceNames = source.formulaNames();
        this.targetNames = target.formulaNames();
        this.visible = visible.stream().map(DatasetContract::dataset).toList();
        this.texts = texts;
        target.columns().forEach(column -> titles.add(column.title()));
        figuresOf(target).forEach(figures::add);
        phasesOf(target.evaluation().phases().stream()).forEach(phases::add);
        for (Column column : source.columns()) {
            target.columns().stream()
                    .filter(other -> other.title().equals(column.title()))
                    .findFirst()
                    .or(() -> target.columns().stream()
                            .filter(other -> other.source().equalsIgnoreCase(column.source()))
                            .findFirst())
                    .ifPresent(other -> match(column, other));
        }
    }

    private void match(Column column, Column other) {
        if (column.unit().isPresent()
                && other.unit().isPresent()
                && !column.unit().equals(other.unit())) {
            obstacles.put(
                    column.name(),
                    texts.get(
                            "formulas.misfit.unit",
                            column.title(),
                            other.unit().get(),
                            column.unit().get()));
        } else if (Recording.isNumber(column) != Recording.isNumber(other)) {
            obstacles.put(column.name(), texts.get("formulas.misfit.type", column.title()));
        } else {
            columns.put(column.name(), new Counterpart(other.name(), targetNames.spelling(other.name())));
        }
    }

    /** Notes that the target gets a computed column of the source under this name. */
    void addColumn(Column column, String name) {
        columns.put(column.name(), new Counterpart(name, column.title()));
        titles.add(column.title());
        phasesOf(source.evaluation().phasesOf(column.name()).stream()).forEach(phases::add);
    }

    void addFigure(String name) {
        figures.add(name);
    }

    /** Whether a column or figure of the target has it. */
    boolean hasTitle(String title) {
        return titles.contains(title) || figures.contains(title);
    }

    /** The target's name for a column that has no obstacle. */
    String nameOf(String column) {
        return Optional.ofNullable(columns.get(column)).orElseThrow().name();
    }

    Optional<String> obstacleTo(String column) {
        return columns.containsKey(column)
                ? Optional.empty()
                : Optional.of(obstacles.getOrDefault(column, missing(source.titleOf(column))));
    }

    /** Only a phase that the source marks can be missing. Any other text may be a value in the files. */
    Optional<String> obstacleToPhase(String text) {
        boolean isMarked = phasesOf(source.evaluation().phases().stream()).anyMatch(text::equals);
        return isMarked && !phases.contains(text) ? Optional.of(missing(text)) : Optional.empty();
    }

    Optional<String> obstacleIn(String formula) {
        if (!visible.containsAll(FormulaText.datasets(formula))) {
            return Optional.of(texts.get("formulas.misfit.dataset"));
        }
        return Stream.concat(
                        FormulaText.names(formula).stream().map(this::obstacleToName),
                        FormulaText.tokens(formula).stream()
                                .filter(token -> token.kind() == FormulaText.Kind.TEXT)
                                .map(token -> obstacleToPhase(token.text())))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** A name that is neither a column nor a figure is a parameter, and must not become a column. */
    private Optional<String> obstacleToName(String name) {
        Optional<String> column = sourceNames.only(name);
        if (column.isPresent()) {
            return obstacleTo(column.get());
        }
        if (figuresOf(source).anyMatch(name::equalsIgnoreCase)) {
            return figures.contains(name) ? Optional.empty() : Optional.of(missing(name));
        }
        return targetNames.find(name).isEmpty()
                ? Optional.empty()
                : Optional.of(texts.get("formulas.misfit.parameter", name));
    }

    /** A formula without obstacles, with the target's spellings of its columns. */
    String respelled(String formula) {
        return FormulaText.renamed(
                formula,
                name -> sourceNames
                        .only(name)
                        .map(columns::get)
                        .map(Counterpart::spelling)
                        .orElse(name));
    }

    private String missing(String name) {
        return texts.get("formulas.misfit.missing", name);
    }

    private static Stream<String> figuresOf(DatasetContract contract) {
        return contract.overview().summaries().figures().stream().map(NamedFigure::name);
    }

    private static Stream<String> phasesOf(Stream<Phases> columns) {
        return columns.flatMap(each -> each.list().stream()).map(Phases.Phase::name);
    }
}
