package io.landfall.bot.state.totals;

import io.landfall.bot.state.selection.RowSelection;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One number of a dataset, added up by file, period and unit. Different units are shown one at a time. */
public final class Summed {

    /** Stands before a unit in a request, since the unit may be empty. */
    public static final String CHOICE = "in-";

    private static final int MAX_LISTED_UNITS = 8;

    private final TotalRules rules;
    private final Measure measure;
    private final Optional<Message> refusal;
    private final List<Cell> cells;
    private final int digits;
    private final UnitTotals units;
    private final UnitTotals found;

    /** {@code refusal} says why rows are counted in the place of the number that was asked for. */
    Summed(TotalRules rules, Measure measure, UnitTotals found, Optional<Message> refusal, List<Cell> cells) {
        this.rules = rules;
        this.measure = measure;
        this.refusal = refusal;
        this.cells = cells;
        this.found = found;
        this.digits = measure.summary() == Measure.Summary.MEAN
                ? rules.digitsOfMean(measure)
                : cells.stream()
                        .flatMap(cell -> cell.total().value().stream())
                        .mapToInt(BigDecimal::scale)
                        .reduce(0, Math::max);
        this.units = new UnitTotals(found.parts().stream()
                .flatMap(part -> figure(Cell.total(in(part.spellings().get(0))))
                        .map(total -> new UnitTotals.Part(part.spellings(), total))
                        .stream())
                .toList());
    }

    /** Whether a column was added up, and not only rows were counted. */
    public boolean hasSums() {
        return !measure.equals(Measure.ROWS);
    }

    /** Those of all units. */
    public List<Cell> cells() {
        return cells;
    }

    /**
     * The cells of a unit. A file without that unit has an empty one if it still counts: a snapshot ends those before it, and a form
     * adds a period to a mean.
     */
    public List<Cell> in(String unit) {
        boolean isAveraged = rules.averages(measure, unit);
        return cells.stream()
                .filter(cell -> rules.isSnapshots() || isAveraged || cell.unit().equals(unit))
                .map(cell -> cell.unit().equals(unit)
                        ? cell
                        : new Cell(
                                cell.file(),
                                cell.days(),
                                unit,
                                0,
                                false,
                                isAveraged
                                        ? rules.periodFor(measure, unit, day(cell))
                                        : cell.total().emptied()))
                .toList();
    }

    private static LocalDate day(Cell cell) {
        return cell.days().map(days -> days.last().toLocalDate()).orElse(LocalDate.MIN);
    }

    /** The total of each unit; none if all rows have the same. */
    public UnitTotals units() {
        return units;
    }

    /** The lines of a form that have values, in its order, also those without a total. */
    public List<String> lines() {
        return found.parts().stream()
                .filter(any -> rules.form().isPresent())
                .map(part -> part.spellings().get(0))
                .toList();
    }

    /** The unit that was asked for if the rows have it, or else the headline of a form, or else the largest. */
    public String unit(Optional<String> asked) {
        List<String> all =
                units.parts().stream().map(part -> part.spellings().get(0)).toList();
        return asked.filter(choice -> choice.startsWith(CHOICE))
                .map(choice -> choice.substring(CHOICE.length()))
                .filter(all::contains)
                .or(() -> rules.form().flatMap(FixedForm::headlineLine).filter(all::contains))
                .or(() -> all.stream().findFirst())
                .orElse("");
    }

    /** A total as it is shown: sums are exact and have the same number of decimals; a mean over periods may need more. */
    public Optional<BigDecimal> figure(Total total) {
        return total.value()
                .filter(any -> total.isMean() || measure.summary() != Measure.Summary.MEAN)
                .map(value -> value.setScale(
                        total.isMean() ? digits : Math.max(digits, value.scale()), RoundingMode.HALF_UP));
    }

    /** All rows of the total of a unit. */
    public RowSelection rows(String unit) {
        return RowSelection.of(rules.contract().dataset())
                .with(RowSelection.Key.TOTAL, measure.column())
                .with(
                        RowSelection.Key.UNIT,
                        Optional.of(unit).filter(any -> !found.parts().isEmpty()));
    }

    /** What the total of a unit is called, given the title of its column. */
    public Message title(String column, String unit) {
        return Message.of("common.list")
                .with(
                        "items",
                        Stream.concat(
                                        Stream.of(measure.title(column)),
                                        units.parts().stream()
                                                .filter(part -> part.spellings().contains(unit))
                                                .map(UnitTotals.Part::unit))
                                .toList());
    }

    /** How it was added up, unless that is plain. */
    public List<Message> hints() {
        List<Message> hints = new ArrayList<>(refusal.stream().toList());
        if (hasSums() && rules.measures().isEmpty()) {
            hints.add(Message.of("totals.unchosen")
                    .with("column", rules.contract().titleOf(measure.column())));
        }
        if (rules.isSnapshots()) {
            hints.add(Message.of("totals.snapshots"));
        }
        rules.zoneOfRows().map(ZoneNames::beside).ifPresent(hints::add);
        if (rules.form().isPresent()) {
            hints.add(Message.of("lines.hint"));
        } else if (units.isMixed()) {
            List<Message> each = new ArrayList<>();
            units.parts().stream()
                    .limit(MAX_LISTED_UNITS)
                    .forEach(part -> each.add(Message.of("totals.in-unit")
                            .with("total", part.total())
                            .with("unit", part.unit())));
            if (units.parts().size() > MAX_LISTED_UNITS) {
                each.add(Message.of("totals.more").with("count", units.parts().size() - MAX_LISTED_UNITS));
            }
            hints.add(Message.of("totals.apart")
                    .with("column", rules.contract().titleOf(measure.column()))
                    .with("parts", Message.all(each)));
        }
        return hints;
    }
}
