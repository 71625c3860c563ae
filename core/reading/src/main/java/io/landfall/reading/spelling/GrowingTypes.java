package io.landfall.reading.spelling;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.internal.columns.OpenTypes;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.CellType;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.SideColumns;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.TimeTypes;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.decision.Decisions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds what the values of a file add to the types of its contract: a first type, odd values, more digits, times of day, and the order of day and month. */
final class GrowingTypes {
    private final DatasetContract contract;
    private final Decisions decisions;
    private final Set<String> sideColumns;

    GrowingTypes(DatasetContract contract, Decisions decisions) {
        this.contract = contract;
        this.decisions = decisions;
        this.sideColumns = SideColumns.of(contract);
    }

    /** Settles the values that a column's type does not hold. Returns the texts whose cells are stored as empty. */
    List<String> ofOddValues(ColumnEvidence evidence) throws UnreadableFileException {
        Column column = evidence.column;
        String header = evidence.shownHeader();
        evidence.firstType
                .map(first -> first.type(false))
                .filter(type -> !type.isEmpty())
                .ifPresent(type ->
                        need(column, type, Message.of("reading.first-type").with("column", header)));
        if (OpenTypes.keepsRows(contract) && !column.required() && column.type().isNumber()) {
            evidence.missing.addAll(evidence.odd.takeMarks(evidence.numbers.hasLongFigures()));
        }
        Optional<String> word = evidence.odd.recurringWord();
        if (word.isPresent() && OpenTypes.mayChange(contract, column) && CodeQuestion.mayHaveWords(contract, column)) {
            decisions.decide(CodeQuestion.aboutWord(column, Decisions.shown(word.get())));
            return List.of();
        }
        evidence.odd.remove(text -> evidence.hasSerials() && SpelledValue.isSerial(text));
        List<String> texts = evidence.odd.texts();
        if (texts.isEmpty() || !sideColumns.contains(column.name())) {
            return List.of();
        }
        if (evidence.isMostlyOdd()
                && OpenTypes.mayChange(contract, column)
                && Recording.of(contract).isEmpty()) {
            need(
                    column,
                    "string",
                    Message.of("reading.now-text").with("column", header).with("value", Decisions.shown(texts.get(0))));
        }
        decisions.note(Message.of("reading.odd-values").with("column", header).with("values", Decisions.listed(texts)));
        return texts;
    }

    private void need(Column column, String type, Message note) {
        decisions.need(new Growth(Growth.Kind.TYPE, column.name(), type, note));
    }

    void ofNumbers(ColumnEvidence evidence, String decimalSign) {
        Column column = evidence.column;
        if (OpenTypes.mayChange(contract, column) && !(sideColumns.contains(column.name()) && evidence.isMostlyOdd())) {
            evidence.wider
                    .than(column.type(), decimalSign)
                    .ifPresent(type -> need(
                            column, type, Message.of("reading.wider-numbers").with("column", evidence.shownHeader())));
        }
    }

    void ofTimes(ColumnEvidence evidence, Optional<DateOrder> order) {
        Column column = evidence.column;
        String format = ColumnValueFormatter.format(column.type());
        if (column.type() instanceof ColumnType.Date date
                && evidence.hasClock()
                && OpenTypes.mayChange(contract, column)) {
            if (hasOnlyFormat(date)
                    && column.minimum().isEmpty()
                    && column.maximum().isEmpty()) {
                Message note = Message.of("reading.wider-times").with("column", evidence.shownHeader());
                need(column, "timestamp", note);
                decisions.need(new Growth(Growth.Kind.FORMAT, column.name(), withClock(format), note));
            }
        } else if (order.isPresent() && order.equals(evidence.times.provenOrder())) {
            learn(evidence, order.get(), format);
        }
    }

    /** Another type loses the language and the century. */
    private static boolean hasOnlyFormat(ColumnType.Date date) {
        return date.equals(new ColumnType.Date(date.format()));
    }

    private static String withClock(String format) {
        return TimeTypes.alternatives(format).stream()
                .map(one -> one + " HH:mm:ss")
                .collect(Collectors.joining(ColumnType.OR));
    }

    /** Senders may each have their own order, so only a dataset without them learns one. */
    private void learn(ColumnEvidence evidence, DateOrder order, String format) {
        if (!contract.grows()
                || !contract.senders().all().isEmpty()
                || order == DateOrder.YMD
                || evidence.cells.has(CellType.DATE)) {
            return;
        }
        Column column = evidence.column;
        List<String> ordered = DayOrder.numbered(column.type())
                .filter(one -> DayOrder.ofFormat(one).isPresent())
                .toList();
        boolean isOpen = contract.reading().open().contains(Question.Kind.DATE_ORDER.topic(""));
        Optional<WrittenTime> example = evidence.times.examples().stream()
                .map(TimeEvidence.Example::time)
                .filter(time -> TimeTypes.isPlain(time, column.type())
                        && time.date().filter(date -> date.fixed().isEmpty()).isPresent())
                .findFirst();
        if (example.isEmpty() || evidence.times.hasDots() || !(isOpen || ordered.isEmpty())) {
            return;
        }
        String shown = example.get().pattern(order).replaceAll("\\b([Md])\\1\\b", "$1");
        Message note = Message.of("reading.order-learned")
                .with("column", evidence.shownHeader())
                .with("format", shown);
        decisions.need(new Growth(
                Growth.Kind.FORMAT,
                column.name(),
                Stream.concat(
                                TimeTypes.alternatives(format).stream().filter(one -> !ordered.contains(one)),
                                Stream.of(shown))
                        .collect(Collectors.joining(ColumnType.OR)),
                note));
        // The topic stands for all columns, and this file says nothing of the others.
        if (isOpen && contract.columns().stream().filter(GrowingTypes::hasOrder).allMatch(column::equals)) {
            decisions.need(new Growth(Growth.Kind.PROVEN_ORDER, "", "", note));
        }
    }

    private static boolean hasOrder(Column column) {
        return column.type().hasDate() && DayOrder.numbered(column.type()).anyMatch(one -> one.contains("M"));
    }
}
