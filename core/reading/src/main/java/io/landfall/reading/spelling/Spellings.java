package io.landfall.reading.spelling;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.contract.reading.Spelling.Trait;
import io.landfall.format.record.CellType;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.NumberAffix;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.TimeTypes;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.question.ValueQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.spelling.ColumnEvidence.Fit;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides how each column of one file spells its values, by all of them together. */
public final class Spellings {
    private final DatasetContract contract;
    private final Decisions decisions;
    private final GrowingTypes growing;
    private final String scope;
    private final boolean asDeclared;
    private final int[] read;
    private final ColumnEvidence[] ofRead;
    private final Fit[] fits;

    /** By the index of the column, in the order of the fields. */
    private final Map<Integer, ColumnEvidence> fields = new LinkedHashMap<>();

    /**
     * Starts without rows.
     *
     * @param asDeclared whether the file is otherwise written as declared, so that the declaration breaks ties
     */
    public Spellings(Terms terms, int[] columnOfField, String scope, boolean asDeclared) {
        this.contract = terms.contract();
        this.decisions = terms.decisions();
        this.growing = new GrowingTypes(contract, decisions);
        this.scope = scope;
        this.asDeclared = asDeclared;
        this.read = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] >= 0)
                .toArray();
        this.ofRead = new ColumnEvidence[read.length];
        this.fits = new Fit[read.length];
        for (int i = 0; i < read.length; i++) {
            Column column = contract.columns().get(columnOfField[read[i]]);
            ofRead[i] = fields.computeIfAbsent(
                    columnOfField[read[i]], any -> new ColumnEvidence(column, terms, !decisions.keepsDeclared()));
        }
    }

    /** A row with several odd values and no good one is a line of another kind, and stays rejected. */
    public void add(Row row) {
        int odd = 0;
        boolean hasValue = false;
        for (int i = 0; i < read.length; i++) {
            fits[i] = ofRead[i].add(row, read[i]);
            odd += fits[i] == Fit.ODD ? 1 : 0;
            hasValue |= fits[i] == Fit.VALUE;
        }
        for (int i = 0; odd > 0 && i < read.length; i++) {
            if (fits[i] == Fit.ODD) {
                String text = SpelledValue.unwrapped(row.text(read[i]));
                if (hasValue || odd == 1 || text.length() == 1) {
                    ofRead[i].addOdd(text);
                }
            }
        }
    }

    /** The spellings of the columns that need one, by their names. */
    public Map<String, Spelling> decide(boolean prefersPoint) throws UnreadableFileException {
        DecimalSign signs = new DecimalSign(
                fields.values().stream().map(each -> each.numbers).toList(), prefersPoint, scope, decisions);
        DayOrder orders =
                new DayOrder(fields.values().stream().map(each -> each.times).toList(), scope, decisions);
        Map<String, Spelling> spellings = new HashMap<>();
        List<Message> examples = new ArrayList<>();
        Set<String> missing = new TreeSet<>();
        for (ColumnEvidence evidence : fields.values()) {
            Column column = evidence.column;
            if (evidence.cells.isAll(CellType.FORMULA)) {
                throw new UnreadableFileException(
                        "formulas", Message.of("sheet.formula-column").with("column", evidence.shownHeader()));
            }
            List<String> emptied = growing.ofOddValues(evidence);
            missing.addAll(evidence.missing);
            evidence.missing.addAll(emptied);
            Optional<Spelling> spelling = switch (CellKind.of(column.type())) {
                case NUMBER -> ofNumbers(evidence, signs);
                case TIME -> unswapped(evidence, withCells(evidence, ofTimes(evidence, orders)));
                case TEXT, EMPTY -> ofWords(evidence);
            };
            if (spelling.isPresent()) {
                spellings.put(column.name(), spelling.get());
                if (isReadOtherwise(evidence, spelling.get())) {
                    examples.add(Message.of("reading.value")
                            .with("column", evidence.shownHeader())
                            .with("value", Decisions.shown(evidence.other())));
                }
            }
        }
        if (!examples.isEmpty()) {
            decisions.note(Message.of("reading.spelling").with("examples", Phrases.first(examples, LeftOut.MAX_NAMED)));
        }
        if (!missing.isEmpty()) {
            decisions.note(Message.of("reading.missing-words").with("words", Decisions.listed(List.copyOf(missing))));
        }
        return spellings;
    }

    /** A number that only has too many digits for its type is not worth a note: its row is rejected. */
    private boolean isReadOtherwise(ColumnEvidence evidence, Spelling spelling) {
        String other = evidence.other();
        String sign = String.valueOf(contract.csv().decimalSeparator());
        return !other.isEmpty()
                && !other.equals(evidence.remarked())
                && evidence.numbers.unit().isEmpty()
                && !(evidence.column.type().isNumber()
                        && (spelling.decimal().isEmpty() || spelling.decimal().equals(sign))
                        && other.matches("[-+]?\\d*[" + sign + "]?\\d*([eE][-+]?\\d+)?"));
    }

    private boolean holds(Question.Kind topic) {
        return asDeclared && !contract.reading().open().contains(topic.topic(""));
    }

    private Optional<Spelling> ofNumbers(ColumnEvidence evidence, DecimalSign signs) throws UnreadableFileException {
        NumberEvidence numbers = evidence.numbers;
        Column column = evidence.column;
        String declared = String.valueOf(contract.csv().decimalSeparator());
        boolean holds = holds(Question.Kind.DECIMAL) && evidence.isDeclared(numbers.ambiguous());
        // A stray value must not change what release 1.0 stored of the others.
        String sign = holds && decisions.keepsDeclared() && evidence.hasFewOthers()
                ? declared
                : column.type() instanceof ColumnType.Int64
                        ? signs.ofIntegers(numbers, column.source(), holds ? declared : "")
                        : signs.of(numbers, column.source(), holds ? declared : "");
        growing.ofNumbers(evidence, sign.isEmpty() ? declared : sign);
        boolean hasPercentCells = evidence.cells.has(CellType.PERCENT)
                && (!decisions.keepsDeclared() || contract.reading().percents().containsKey(column.name()));
        if (!hasPercentCells
                && evidence.isAsDeclared()
                && (sign.isEmpty() || sign.equals(declared))
                && (numbers.percent().isEmpty()
                        || contract.reading().percents().get(column.name()) != Percent.FRACTION)) {
            return Optional.empty();
        }

        List<Trait> traits = affixes(evidence);
        if (hasPercentCells || !numbers.percent().isEmpty()) {
            traits.add(percent(evidence));
        }
        if (contract.findsLayout() && column.type() instanceof ColumnType.Decimal) {
            traits.add(Trait.BINARY_NOISE);
        }
        return Optional.of(new Spelling(
                sign,
                Optional.empty(),
                "",
                numbers.unit().isEmpty()
                        ? currency(column, numbers.currencies())
                        : column.unit().orElse(""),
                List.copyOf(evidence.missing),
                traits));
    }

    private List<Trait> affixes(ColumnEvidence evidence) {
        NumberEvidence numbers = evidence.numbers;
        String column = evidence.shownHeader();
        List<Trait> traits = new ArrayList<>();
        if (numbers.has(NumberAffix.FOOTNOTE)) {
            traits.add(Trait.FOOTNOTES);
            decisions.note(Message.of("printed.footnotes").with("column", column));
        }
        if (numbers.has(NumberAffix.FLAG)) {
            traits.add(Trait.FLAGS);
            decisions.note(Message.of("printed.footnotes").with("column", column));
        }
        if (numbers.has(NumberAffix.UNIT)) {
            traits.add(Trait.UNITS);
        }
        if (numbers.hasOtherSignBeforeCents()) {
            traits.add(Trait.CENTS);
        }
        if (numbers.has(NumberAffix.CREDIT)
                ? !numbers.hasUnclearSides() && !evidence.cells.has(CellType.NUMBER)
                : numbers.has(NumberAffix.DEBIT)) {
            traits.add(Trait.SIDES);
            decisions.note(Message.of("printed.sides").with("column", column));
        }
        return traits;
    }

    /** Amounts in different currencies must not be added up. */
    private String currency(Column column, List<String> found) throws UnreadableFileException {
        String unit = Vocabulary.currency(column.unit().orElse(""));
        String currency = unit.isEmpty() && !found.isEmpty() ? found.get(0) : unit;
        List<String> others =
                found.stream().filter(each -> !each.equals(currency)).toList();
        if (!others.isEmpty()) {
            decisions.decide(ValueQuestions.currency(column, found, currency, others));
        }
        return currency;
    }

    private Trait percent(ColumnEvidence evidence) throws UnreadableFileException {
        Column column = evidence.column;
        String example = evidence.numbers.percent().isEmpty() ? "12%" : evidence.numbers.percent();
        Percent scale = contract.reading().percents().get(column.name());
        if (scale != null) {
            return scale == Percent.FRACTION ? Trait.PERCENT_FRACTION : Trait.PERCENT_POINTS;
        }
        boolean hasCells = evidence.cells.has(CellType.PERCENT);
        if (hasCells && contract.format().hasSheets() && contract.prefersDeclared()) {
            return Trait.PERCENT_FRACTION;
        }
        if (!hasCells
                && ((column.source() + column.unit().orElse("")).contains("%")
                        || contract.csv().numberSymbols().contains("%"))) {
            return Trait.PERCENT_POINTS;
        }
        return Trait.valueOf(decisions.decide(ValueQuestions.percent(scope, column, example)));
    }

    private Optional<Spelling> ofTimes(ColumnEvidence evidence, DayOrder orders) throws UnreadableFileException {
        Optional<Spelling> minutes = MinutesOrHours.of(evidence, contract, decisions);
        if (minutes.isPresent()) {
            return minutes;
        }
        Column column = evidence.column;
        String format = ColumnValueFormatter.format(column.type());
        if (evidence.isAsDeclared() && decisions.keepsDeclared()) {
            return Optional.empty();
        }
        Optional<DateOrder> declared = DayOrder.numbered(column.type())
                .filter(one -> evidence.declaresOrder() || (contract.grows() && evidence.times.hasShapeOf(one)))
                .findFirst()
                .flatMap(DayOrder::ofFormat);
        Optional<DateOrder> order = order(evidence, orders, declared.filter(any -> holds(Question.Kind.DATE_ORDER)));
        growing.ofTimes(evidence, order);
        boolean isReordered = declared.isPresent() && !order.equals(declared);
        if (evidence.isAsDeclared() && !isReordered) {
            return Optional.empty();
        }
        if (isReordered && !evidence.hasOthers()) {
            decisions.note(Message.of("reading.reordered").with("column", evidence.shownHeader()));
        }
        String usual = evidence.times.examples().stream()
                .findFirst()
                .map(TimeEvidence.Example::time)
                .filter(time -> TimeTypes.isPlain(time, column.type()))
                .filter(time -> time.date().stream()
                        .allMatch(date -> date.day(order.orElse(DateOrder.DMY)).isPresent()))
                .map(time -> time.pattern(order.orElse(DateOrder.DMY)))
                .orElse(TimeTypes.iso(column.type()));
        return Optional.of(new Spelling(
                "",
                order,
                isReordered
                        ? usual
                        : evidence.hasFewOthers() || declared.isPresent() ? "" : usual + ColumnType.OR + format,
                "",
                List.copyOf(evidence.missing),
                traitsOfTimes(evidence)));
    }

    private List<Trait> traitsOfTimes(ColumnEvidence evidence) {
        List<Trait> traits = new ArrayList<>();
        if (evidence.hasSerials()) {
            traits.add(Trait.SERIAL_DATES);
        }
        if (evidence.times.hasRare()) {
            traits.add(Trait.RARE_TIMES);
        }
        if (!evidence.remarked().isEmpty()) {
            traits.add(Trait.REMARKS);
            decisions.note(Message.of("reading.date-remark")
                    .with("column", evidence.shownHeader())
                    .with("value", Decisions.shown(evidence.remarked())));
        }
        return traits;
    }

    private Optional<DateOrder> order(ColumnEvidence evidence, DayOrder orders, Optional<DateOrder> declared)
            throws UnreadableFileException {
        String header = evidence.column.source();
        Optional<DateOrder> found = orders.of(evidence.times, header, declared);
        Optional<DateOrder> ofPath = PathOrder.column(contract)
                .map(time -> fields.get(contract.indexOf(time.name())))
                .flatMap(dating ->
                        PathOrder.of(dating.times, decisions.surroundings().named()));
        return found.isPresent() && ofPath.isPresent()
                ? Optional.of(orders.against(ofPath.get(), found.get(), evidence.times, header))
                : found;
    }

    /** Date cells are passed on in ISO 8601, unless a rule of the column is about their text, or its format is at least as exact. */
    private static Optional<Spelling> withCells(ColumnEvidence evidence, Optional<Spelling> ofTexts) {
        if (!evidence.cells.hasTimes()) {
            return ofTexts;
        }
        Column column = evidence.column;
        Spelling texts = ofTexts.orElse(Spelling.of(List.of(), List.of()));
        String iso = TimeTypes.iso(column.type());
        String format = texts.format().isEmpty() ? ColumnValueFormatter.format(column.type()) : texts.format();
        if (column.pattern().isPresent()
                || !column.allowed().isEmpty()
                || format.startsWith("epoch")
                || format.equals(iso + ".SSS")) {
            return Optional.of(texts);
        }
        return Optional.of(new Spelling(
                "",
                texts.order(),
                format.equals(iso) || format.startsWith(iso + ColumnType.OR)
                        ? texts.format()
                        : iso + ColumnType.OR + format,
                "",
                texts.missing(),
                Stream.concat(texts.traits().stream(), Stream.of(Trait.ISO_CELLS))
                        .toList()));
    }

    /** Reads the ISO 8601 of swapped date cells with the day before the month. No text of the column is in that notation. */
    private Optional<Spelling> unswapped(ColumnEvidence evidence, Optional<Spelling> spelling)
            throws UnreadableFileException {
        Optional<LocalDate> cell = evidence.swappedDays.suspect();
        if (cell.isEmpty() || spelling.isEmpty() || !spelling.get().traits().contains(Trait.ISO_CELLS)) {
            return spelling;
        }
        Column column = evidence.column;
        Question question = ValueQuestions.swappedDays(
                scope, column, evidence.swappedDays.firstText(), cell.get(), SwappedDays.swap(cell.get()));
        if (decisions.decide(question, Decisions.KEEP).equals(Decisions.KEEP)) {
            return spelling;
        }
        Spelling found = spelling.get();
        String format = found.format().isEmpty() ? ColumnValueFormatter.format(column.type()) : found.format();
        String swapped = TimeTypes.iso(column.type()).replace("MM-dd", "dd-MM");
        return Optional.of(new Spelling(
                "",
                found.order(),
                swapped + ColumnType.OR + format,
                "",
                found.missing(),
                Stream.concat(found.traits().stream(), Stream.of(Trait.SWAPPED_CELLS))
                        .toList()));
    }

    private Optional<Spelling> ofWords(ColumnEvidence evidence) {
        if (!evidence.roundedCode().isEmpty()) {
            decisions.note(Message.of("reading.rounded-code")
                    .with("column", evidence.shownHeader())
                    .with("value", evidence.roundedCode()));
        }
        return Optional.of(Spelling.of(
                        List.copyOf(evidence.missing), evidence.isPadded() ? List.of(Trait.PADDED) : List.of()))
                .filter(any -> !evidence.isAsDeclared() || evidence.isPadded());
    }
}
