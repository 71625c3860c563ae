package io.landfall.bot.question;

import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.bot.state.totals.SenderTotals;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.reading.Question;
import java.math.BigDecimal;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the answers to a question mean for the main total of a dataset, the one that {@code /totals} shows. */
record QuestionTotals(TotalRules rules, KeptTotals kept) {
    /** The total of a month, or of the months of one form, before and after an answer. */
    record Outlook(Days days, BigDecimal now, BigDecimal then) {}

    /** A number with the titles of its column and its line. */
    record Figure(String title, BigDecimal value) {}

    /** A form has a total for each of its cells. If its headline changes, the others are left out. */
    Effect brief(Effect effect) {
        if (rules.form().isEmpty() || effect.totals().stream().noneMatch(this::isMain)) {
            return effect;
        }
        return new Effect(
                effect.slices().stream()
                        .map(slice -> new Effect.Slice(
                                slice.sender(),
                                slice.month(),
                                slice.span(),
                                slice.added(),
                                slice.changed(),
                                slice.removed(),
                                slice.totals().stream().filter(this::isMain).toList()))
                        .toList(),
                effect.inexact());
    }

    private boolean isMain(Effect.Difference difference) {
        Optional<String> line = rules.form().flatMap(FixedForm::headlineLine);
        return rules.total().equals(Optional.of(difference.column()))
                && (rules.form().isEmpty()
                        || line.map(FixedForm::key).equals(Optional.of(FixedForm.key(difference.unit()))));
    }

    /** Empty unless the effect changes one plain sum in one month, and that sum is up to date. Never waits. */
    Optional<Outlook> after(Effect effect) {
        List<Effect.Difference> main =
                effect.totals().stream().filter(this::isMain).toList();
        List<String> months =
                effect.slices().stream().map(Effect.Slice::month).distinct().toList();
        if (effect.inexact() || main.size() != 1 || months.size() != 1 || !isPlainSum(main.getFirst())) {
            return Optional.empty();
        }
        Effect.Difference difference = main.getFirst();
        KeptTotals.Known known = kept.of(rules.contract(), rules.total());
        return CalendarPeriod.parse(months.getFirst())
                .map(this::reportedIn)
                .flatMap(days -> known.totals()
                        .filter(any -> !known.isBehind() && known.failure().isEmpty())
                        .flatMap(totals -> total(totals, difference.unit(), days))
                        .map(now -> new Outlook(days, now, now.add(difference.amount()))));
    }

    /** The rows of a quarter's form are dated in its last month. */
    private Days reportedIn(CalendarPeriod month) {
        return new Days(rules.form().map(form -> form.firstDay(month.first())).orElse(month.first()), month.last());
    }

    private boolean isPlainSum(Effect.Difference difference) {
        Measure measure = rules.measure(difference.column());
        return !measure.isYearToDate() && rules.overTime(measure, difference.unit()) == Measure.Summary.SUM;
    }

    private Optional<BigDecimal> total(SenderTotals totals, String unit, Days days) {
        String shown = totals.summed().unit(Optional.empty());
        boolean isSameUnit =
                rules.form().isPresent() ? FixedForm.key(shown).equals(FixedForm.key(unit)) : shown.equals(unit);
        Span span = new Span(days.first().atStartOfDay(), days.last().atTime(LocalTime.MAX));
        return totals.within(shown, Optional.empty(), span)
                .filter(any -> isSameUnit && totals.summed().hasSums())
                .flatMap(totals.summed()::figure);
    }

    /** The headline of a form, if it is among the first rows that an answer would store. */
    Optional<Figure> headlineIn(Question.Choice choice) {
        Optional<String> line = rules.form().flatMap(FixedForm::headlineLine);
        if (line.isEmpty() || rules.total().filter(this::countsAsPreviewed).isEmpty()) {
            return Optional.empty();
        }
        String column = rules.total().orElseThrow();
        return choice.rows().stream()
                .filter(row -> FixedForm.key(lineOf(choice, row)).equals(FixedForm.key(line.get())))
                .map(row -> cell(choice, row, column))
                .filter(cell -> cell.matches("-?\\d+(\\.\\d+)?"))
                .map(cell -> new BigDecimal(cell.replaceFirst("(\\.\\d\\d\\d*?)0+$", "$1")))
                .map(value -> new Figure(rules.contract().titleOf(column) + " (" + line.get() + ")", value))
                .findFirst();
    }

    /** A preview has the rows before steps, signs and SQL. With a column for each period, it has only the first periods. */
    private boolean countsAsPreviewed(String column) {
        DatasetContract contract = rules.contract();
        return contract.preprocess().isEmpty()
                && contract.sql().isEmpty()
                && contract.reading().unpivot().isEmpty()
                && !contract.get(ContractKeys.SIGN).containsKey(column);
    }

    private String lineOf(Question.Choice choice, List<String> row) {
        return rules.form().orElseThrow().by().stream()
                .map(column -> cell(choice, row, column))
                .collect(Collectors.joining(Measure.UNIT_SEPARATOR));
    }

    /** Empty if the preview lacks the column. */
    private String cell(Question.Choice choice, List<String> row, String name) {
        DatasetContract contract = rules.contract();
        return contract.columns().stream()
                .filter(column -> column.name().equals(name))
                .map(column -> choice.columns().indexOf(column.source()))
                .filter(place -> place >= 0 && place < row.size())
                .map(row::get)
                .findFirst()
                .orElse("");
    }
}
