package io.landfall.reading.spelling;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.TimeTypes;
import io.landfall.format.value.WrittenDate;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.ValueQuestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides the order of day, month and year for each column of one file: by its own values, an answer, its header, the other
 * columns, the declaration, the date in the file's path, or a question. Dots mean the day first.
 */
public final class DayOrder {
    private static final Pattern IN_HEADER =
            Pattern.compile("(?iu)(dd|tt|дд)[-./](?:mm|мм)[-./][yjг]|(mm)[-./]dd[-./]y|yy[-./]mm[-./]dd");

    private final Set<DateOrder> ofFile = new TreeSet<>();
    private final String scope;
    private final Decisions decisions;

    /** Starts with the evidence of all columns. */
    public DayOrder(List<TimeEvidence> columns, String scope, Decisions decisions) {
        columns.stream()
                .filter(column -> !column.hasDots())
                .map(column -> column.withoutTypingErrors().orders(Optional.empty()))
                .filter(orders -> orders.size() == 1)
                .forEach(ofFile::addAll);
        this.scope = scope;
        this.decisions = decisions;
    }

    /** The declared formats of a type that have day and month as numbers in front. */
    static Stream<String> numbered(ColumnType type) {
        return TimeTypes.alternatives(ColumnValueFormatter.format(type)).stream()
                .filter(one -> !one.startsWith("yyyy") && !one.contains("MMM"));
    }

    static Optional<DateOrder> ofFormat(String format) {
        String letters = format.replaceAll("'[^']*'|[^dMyu]", "")
                .replace('u', 'y')
                .replaceAll("(.)\\1+", "$1")
                .toUpperCase(Locale.ROOT);
        return Stream.of(DateOrder.values())
                .filter(order -> letters.startsWith(order.name()))
                .findFirst();
    }

    /**
     * The order; empty if no value needs one.
     *
     * @param declared empty if the declaration does not hold for these values
     */
    public Optional<DateOrder> of(TimeEvidence seen, String header, Optional<DateOrder> declared)
            throws UnreadableFileException {
        TimeEvidence column = declared.equals(Optional.of(DateOrder.YMD)) ? seen : seen.withoutTypingErrors();
        if (!column.needsOrder()) {
            return Optional.empty();
        }
        List<DateOrder> orders = new ArrayList<>(column.orders(declared));
        Optional<DateOrder> expected = declared.or(
                () -> Optional.of(DateOrder.DMY).filter(any -> column.hasDots() && !orders.contains(DateOrder.YMD)));
        // One date against the declaration may be a typing error.
        expected.filter(order -> column.misfits(order) == 1 && !orders.contains(order))
                .ifPresent(orders::add);
        Optional<Map.Entry<WrittenDate, String>> example = column.ambiguous(orders);
        if (example.isEmpty()) {
            return Optional.of(orders.get(0));
        }
        boolean hasDots = example.get().getKey().template().contains(".");
        Question question =
                ValueQuestions.dateOrder(scope, hasDots, header, example.get().getValue(), orders);
        if (!decisions.isAnswered(question.id()) && orders.stream().allMatch(order -> column.misfits(order) == 0)) {
            Optional<DateOrder> neighbours = ofFile.stream()
                    .findFirst()
                    .filter(any -> ofFile.size() == 1
                            && !column.hasDots()
                            && !(decisions.keepsDeclared() && declared.isPresent()));
            Optional<DateOrder> known =
                    inHeader(header).or(() -> neighbours).or(() -> expected).filter(orders::contains);
            if (known.isPresent()) {
                return known;
            }
            Optional<DateOrder> named =
                    column.orderWithin(orders, decisions.surroundings().named());
            if (named.isPresent()) {
                decisions.note(Message.of("reading.order-by-name")
                        .with("column", Decisions.shown(header))
                        .with("example", example.get().getValue())
                        .with("day", example.get().getKey().day(named.get()).orElseThrow()));
                return named;
            }
        }
        return Optional.of(DateOrder.valueOf(decisions.decide(
                question,
                expected.filter(orders::contains).orElse(orders.get(0)).name())));
    }

    /** Asks if the file's path shows another order than the one that was found, unless the file itself proves that one. */
    DateOrder against(DateOrder ofPath, DateOrder found, TimeEvidence column, String header)
            throws UnreadableFileException {
        List<DateOrder> orders = List.of(ofPath, found);
        Optional<Map.Entry<WrittenDate, String>> example = column.ambiguous(orders);
        if (example.isEmpty()
                || column.hasDots()
                || column.misfits(ofPath) > 0
                || ofFile.contains(found)
                || inHeader(header).isPresent()) {
            return found;
        }
        WrittenDate date = example.get().getKey();
        return DateOrder.valueOf(decisions.decide(ValueQuestions.dateOrderOfPath(
                scope,
                header,
                example.get().getValue(),
                Map.entry(ofPath, date.day(ofPath).orElseThrow()),
                Map.entry(found, date.day(found).orElseThrow()))));
    }

    private static Optional<DateOrder> inHeader(String header) {
        return IN_HEADER
                .matcher(header)
                .results()
                .findFirst()
                .map(hint ->
                        hint.group(1) != null ? DateOrder.DMY : hint.group(2) != null ? DateOrder.MDY : DateOrder.YMD);
    }
}
