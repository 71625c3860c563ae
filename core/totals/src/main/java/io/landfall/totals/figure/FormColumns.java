package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The figures that fill an empty workbook with the lines of a fixed form. It is a file of the saved form.
 *
 * @param unmatched the labels of the rows that are no line of the form
 * @param isConfirmed whether a person has chosen the figures
 */
public record FormColumns(List<Choice> columns, List<String> unmatched, boolean isConfirmed) {
    public static final String FILE = "columns.json";

    public FormColumns {
        columns = List.copyOf(columns);
        unmatched = List.copyOf(unmatched);
    }

    /**
     * A column of the workbook.
     *
     * @param index from 0
     * @param showsPercent whether its format shows 0.5 as 50 %
     * @param hasFormulas whether the workbook calculates it from other columns
     * @param figure a formula that is calculated for each line; may be empty
     */
    public record Choice(int index, String head, boolean showsPercent, boolean hasFormulas, String figure) {
        public Choice with(String formula) {
            return new Choice(index, head, showsPercent, hasFormulas, formula);
        }
    }

    /**
     * Reads the file.
     *
     * @throws FormRefusedException if it is damaged
     */
    public static FormColumns read(byte[] json) {
        try {
            return Json.read(json, FormColumns.class);
        } catch (UncheckedIOException e) {
            throw new FormRefusedException(Message.of("consolidated.damaged"), e);
        }
    }

    /** Empty for a form with marks. */
    public static Optional<FormColumns> in(FormArchive form) {
        return form.file(FILE).map(FormColumns::read);
    }

    /** A form with this file. */
    public FormArchive addedTo(FormArchive form) {
        Map<String, byte[]> files = new HashMap<>(Map.of(FILE, Json.bytes(this)));
        form.names().forEach(name -> files.putIfAbsent(name, form.file(name).orElseThrow()));
        return new FormArchive(files);
    }

    /**
     * Parses the figure of a column. The lines of a form have no parameters, so an unknown name is a mistake.
     *
     * @throws FormulaException if it has one
     */
    public static Figure figure(String formula, DatasetContract contract, List<DatasetContract> others) {
        Figure figure = Figure.parse(formula, contract, others);
        if (!figure.parameters().isEmpty()) {
            throw new FormulaException(Message.of("consolidated.no-total")
                    .with("name", figure.parameters().iterator().next()));
        }
        return figure;
    }

    /** The formula for the total of each column of figures of a fixed form, by its name. */
    public static Map<String, String> totalsOf(DatasetContract contract) {
        TotalRules rules = TotalRules.of(contract);
        List<String> naming = rules.form().map(FixedForm::by).orElse(List.of());
        Map<String, String> totals = new LinkedHashMap<>();
        OverviewColumns.numbers(contract.columns()).stream()
                .filter(column -> !naming.contains(column.name())
                        && !contract.reading().fromTitle().containsKey(column.name()))
                .filter(column -> rules.measure(column.name()).summary() != Measure.Summary.NONE
                        || !SummedHeaders.isCode(column.source()))
                .forEach(column -> totals.put(column.name(), Figure.totalOf(contract, column.name())));
        return totals;
    }

    /** With the figures of the same columns in an earlier version of the workbook. Columns with equal heads must not have moved. */
    public FormColumns withFiguresOf(FormColumns earlier) {
        List<Choice> chosen = columns.stream()
                .map(column -> {
                    List<Choice> alike = earlier.columns.stream()
                            .filter(old -> old.head.equals(column.head) && old.showsPercent == column.showsPercent)
                            .toList();
                    return alike.stream()
                            .filter(old -> alike.size() == 1 || old.index == column.index)
                            .findFirst()
                            .map(old -> column.with(old.figure))
                            .orElse(column);
                })
                .toList();
        return new FormColumns(chosen, unmatched, earlier.isConfirmed && chosen.equals(earlier.columns));
    }
}
