package io.landfall.reading.layout;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.formula.FormulaNames;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.summary.FormSection;
import io.landfall.contract.internal.total.Measure.Summary;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Conversion;
import io.landfall.contract.reading.Question;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.header.FieldUnits;
import io.landfall.reading.question.TitleQuestions;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.Frame;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Asks about a table of a fixed form whose title has another unit than its contract. A title does not say which figures it is about,
 * and a conversion holds for whole columns. So it is offered only if all figures look like amounts, and is never recommended.
 */
final class FormUnit {
    private final TitleUnit found;
    private final TitleUnit declared;
    private final DatasetContract contract;
    private final TotalRules rules;
    private final FixedForm form;
    private final Decisions decisions;

    FormUnit(TitleUnit found, TitleUnit declared, Terms terms) {
        this.found = found;
        this.declared = declared;
        this.contract = terms.contract();
        this.rules = TotalRules.of(contract);
        this.form = rules.form().orElseThrow();
        this.decisions = terms.decisions();
    }

    /** Adds the chosen conversion to {@code units}. A table that is stored as it is fails a check. */
    void settle(Frame frame, int[] columnOfField, FieldUnits units) throws UnreadableFileException {
        List<Column> open = IntStream.of(columnOfField)
                .filter(index -> index >= 0)
                .mapToObj(contract.columns()::get)
                .filter(column -> column.type().isNumber() && !form.by().contains(column.name()))
                .filter(column -> !units.isConverted(column) && !(isMoney() && hasOtherUnit(column.source())))
                .toList();
        if (open.isEmpty()) {
            return;
        }
        Optional<Conversion> conversion = found.to(declared)
                .filter(factor -> open.stream().allMatch(column -> isAmount(column) && holds(column, factor)))
                .filter(any -> hasOnlyAmounts(frame));
        Question question = TitleQuestions.unitOfForm(
                TitleQuestions.unit(found.text(), found.scale(), found.measure(), Optional.of(declared.text())),
                section().map(FormSection::name),
                conversion.map(any -> ValueQuestions.conversionInTable(open, found.text(), declared.text())));
        if (decisions.decideContent(question, Decisions.KEEP).equals(ValueQuestions.CONVERT)) {
            open.forEach(column -> units.convert(column, conversion.orElseThrow()));
        } else {
            decisions.check(new Check(
                    Check.Kind.DATE_AND_SENDER,
                    Check.State.FAILS,
                    Message.of("look.unconverted")
                            .with("found", Decisions.shown(found.text()))
                            .with("unit", declared.text())));
        }
    }

    private Optional<FormSection> section() {
        return contract.get(ContractKeys.FORM_SECTIONS).all().stream().findFirst();
    }

    private boolean isMoney() {
        String measure = found.measure().isEmpty() ? declared.measure() : found.measure();
        return !Vocabulary.currency(measure).isEmpty();
    }

    /** Such as "Staff, people" or "% of plan", but not "VAT (20%)". */
    private static boolean hasOtherUnit(String name) {
        return name.startsWith("%") || isOtherUnit(FormulaNames.unitIn(name));
    }

    private static boolean isOtherUnit(String text) {
        String unit = text.replaceFirst("\\.$", "");
        return (Vocabulary.isUnit(unit) || !Vocabulary.measure(unit).isEmpty())
                && Vocabulary.currency(Vocabulary.measure(unit)).isEmpty()
                && Vocabulary.scale(unit).isEmpty();
    }

    /** Whether a header or a label may have another unit than the title. */
    private static boolean mayDiffer(String name) {
        String unit = FormulaNames.unitIn(name);
        return hasOtherUnit(name)
                || TitleUnit.in(List.of(unit)).isPresent()
                || SummedHeaders.isQuantity(name)
                || Vocabulary.occursIn(Meaning.EXISTING, name);
    }

    private boolean isAmount(Column column) {
        return !mayDiffer(column.source())
                && rules.measures().stream()
                        .filter(measure -> measure.column().equals(column.name()))
                        .anyMatch(measure -> measure.summary() == Summary.SUM
                                || measure.isYearToDate()
                                || SummedHeaders.isStock(column.source()));
    }

    private static boolean holds(Column column, Conversion conversion) {
        return column.type() instanceof ColumnType.Float64 || conversion.places() > 0;
    }

    private boolean hasOnlyAmounts(Frame frame) {
        return section().map(FormSection::lines).orElse(form.lines()).stream().allMatch(this::isAmount)
                && frame.below().stream()
                        .flatMap(row -> row.texts().stream())
                        .noneMatch(text -> mayDiffer(text) || isOtherUnit(text));
    }

    private boolean isAmount(String line) {
        boolean isLevel = form.takesFirst(line) || form.takesLast(line);
        return !form.neverAdds(line) && !form.averages(line) && (!isLevel || SummedHeaders.isStock(line));
    }
}
