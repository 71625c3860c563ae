package io.landfall.bot.page.formula;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.formula.FormulaText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the page offers to write in a formula. The parameters of a run come with its preview.
 *
 * @param lists the other datasets that the person may see
 */
public record Vocabulary(List<Term> columns, List<Term> functions, List<OtherDataset> lists) {
    private static final List<String> FUNCTIONS = List.of(
            "IF",
            "IFS",
            "IFERROR",
            "AND",
            "OR",
            "NOT",
            "ISBLANK",
            "ROUND",
            "ABS",
            "SQRT",
            "MIN",
            "MAX",
            "SUM",
            "AVERAGE",
            "LOOKUP",
            "SMOOTH",
            "DERIVATIVE",
            "INTEGRAL",
            "SECONDS",
            "ROW",
            "LAST",
            "PREVIOUS");
    private static final List<String> AGGREGATES = List.of("SUM", "AVERAGE", "MIN", "MAX", "COUNT", "FIRST", "LAST");
    private static final List<String> ABOVE_AGGREGATES = List.of("IF", "IFERROR", "ROUND", "ABS");

    /**
     * A column or function.
     *
     * @param text what is written
     * @param label a column's title, or a function with its arguments
     * @param about a column's unit, or what a function gives
     */
    public record Term(String name, String text, String label, String about) {}

    /** A dataset to look values up in. */
    public record OtherDataset(String title, List<Term> columns) {}

    static Vocabulary of(DatasetContract contract, List<DatasetContract> others, Texts texts) {
        return new Vocabulary(
                columnsOf(contract, ""),
                FUNCTIONS.stream()
                        .map(name -> function("function", name, texts))
                        .toList(),
                others.stream()
                        .map(other -> new OtherDataset(
                                other.title(), columnsOf(other, FormulaText.bracketed(other.dataset()) + "!")))
                        .toList());
    }

    /** What a figure can use. Named figures and the columns of other datasets stand among its columns. */
    public static Vocabulary ofFigures(DatasetContract contract, List<DatasetContract> others, Texts texts) {
        List<Term> names = new ArrayList<>(columnsOf(contract, ""));
        contract.overview()
                .summaries()
                .figures()
                .forEach(figure ->
                        names.add(new Term(figure.name(), FormulaText.bracketed(figure.name()), figure.name(), "")));
        others.forEach(other -> names.addAll(columnsOf(other, FormulaText.bracketed(other.title()) + "!")));
        return new Vocabulary(
                names,
                Stream.concat(
                                AGGREGATES.stream().map(name -> function("aggregate", name, texts)),
                                ABOVE_AGGREGATES.stream().map(name -> function("function", name, texts)))
                        .toList(),
                List.of());
    }

    private static Term function(String kind, String name, Texts texts) {
        String[] parts = texts.get("formulas." + kind + "." + name).split(": ", 2);
        return new Term(name, parts[0].replaceFirst("\\(.+\\)", "("), parts[0], parts[1]);
    }

    private static List<Term> columnsOf(DatasetContract contract, String prefix) {
        FormulaNames names = contract.formulaNames();
        return contract.columns().stream()
                .map(column -> new Term(
                        column.name(),
                        prefix + FormulaText.bracketed(names.spelling(column.name())),
                        column.title(),
                        column.unit().orElse("")))
                .toList();
    }
}
