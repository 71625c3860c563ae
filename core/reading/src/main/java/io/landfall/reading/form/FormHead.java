package io.landfall.reading.form;

import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.total.UnitColumns;
import io.landfall.contract.total.UnitTotals;
import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.title.Title;
import io.landfall.reading.title.TitleRoles;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The head of a table that is evidently a fixed form. A list of goods has names down the side, too, so the header or the lines
 * must show that these are indicators.
 *
 * @param naming the fields that name a line: its label, its code and its unit
 * @param numbers for each field what the row that numbers the columns says; empty without such a row
 */
public record FormHead(Title title, List<Integer> naming, List<String> numbers) {
    private static final int MIN_LINES = 3;

    /** With so many columns for periods it is a time series. */
    private static final int MIN_PERIODS = 3;

    /** Empty for any other table. */
    public static Optional<FormHead> of(Frame frame) {
        if (frame.below().size() > 2 * UnitTotals.MAX_UNITS
                || (frame.titles().isEmpty() && fields(frame, Meaning.LINE_CODE).isEmpty())) {
            return Optional.empty();
        }
        RowShape shape = frame.shape();
        Optional<Integer> label = Stream.concat(fields(frame, Meaning.INDICATOR).stream(), shape.identifying().stream())
                .filter(field -> shape.kinds().get(field) == CellKind.TEXT
                        && !SummedHeaders.isCode(frame.names().get(field)))
                .findFirst();
        List<Row> lines =
                frame.below().stream().filter(row -> shape.fit(row).isData()).toList();
        if (label.isEmpty()
                || lines.size() < MIN_LINES
                || lines.size() > UnitTotals.MAX_UNITS
                || shape.kinds().contains(CellKind.TIME)
                || CrossTable.periods(frame.names()).size() >= MIN_PERIODS) {
            return Optional.empty();
        }
        List<Integer> units = IntStream.range(0, shape.width())
                .filter(field -> shape.kinds().get(field) == CellKind.TEXT
                        && UnitColumns.namesUnits(frame.names().get(field)))
                .boxed()
                .toList();
        List<Integer> naming = Stream.of(List.of(label.get()), codes(frame, lines, label.get()), units)
                .flatMap(List::stream)
                .distinct()
                .toList();
        boolean hasFigures = IntStream.range(0, shape.width())
                .anyMatch(field -> shape.kinds().get(field) == CellKind.NUMBER && !naming.contains(field));
        return Optional.of(new FormHead(new Title(frame.titles()), naming, numbers(frame)))
                .filter(head -> hasFigures && 4 * different(lines, naming) >= 3L * lines.size())
                .filter(head -> head.isEvident(frame, different(lines, units) > 1));
    }

    private static List<String> numbers(Frame frame) {
        return Stream.concat(frame.units().stream(), frame.below().stream().limit(1))
                .filter(PartRows::isNumbering)
                .findFirst()
                .map(row -> IntStream.range(0, frame.names().size())
                        .mapToObj(row::text)
                        .toList())
                .orElse(List.of());
    }

    /** A running number shifts with each new line, so it counts only where labels repeat. */
    private static List<Integer> codes(Frame frame, List<Row> lines, int label) {
        boolean repeats = different(lines, List.of(label)) < lines.size();
        return Stream.of(Meaning.LINE_CODE, Meaning.CODE, Meaning.ITEM)
                .filter(meaning -> meaning != Meaning.ITEM || repeats)
                .flatMap(meaning -> fields(frame, meaning).stream())
                .filter(field -> field != label && field <= label + 2)
                .limit(1)
                .toList();
    }

    private boolean isEvident(Frame frame, boolean hasUnits) {
        boolean hasIndicators = fields(frame, Meaning.INDICATOR).contains(naming.get(0));
        boolean hasCodes = !fields(frame, Meaning.LINE_CODE).isEmpty();
        if (hasIndicators && hasCodes) {
            return true;
        }
        boolean isRunning = !fields(frame, Meaning.RUNNING).isEmpty();
        if (hasCodes || (hasIndicators && (hasUnits || isRunning))) {
            return TitleRoles.period(title).isPresent()
                    || !TitleRoles.senders(title).isEmpty();
        }
        boolean hasParts = isRunning
                && frame.below().stream().anyMatch(row -> Vocabulary.starts(Meaning.PART, row.text(naming.get(0))));
        return (hasIndicators || hasParts || (hasUnits && isRunning && hasMoneyAsUnit(frame)))
                && !TitleRoles.senders(title).isEmpty();
    }

    /** No goods are measured in money. */
    private boolean hasMoneyAsUnit(Frame frame) {
        return frame.below().stream()
                .flatMap(
                        row -> Stream.of(row.text(naming.get(naming.size() - 1)).split("[ .]", -1)))
                .anyMatch(word -> !Vocabulary.currency(word).isEmpty());
    }

    private static long different(List<Row> lines, List<Integer> fields) {
        return lines.stream()
                .map(row -> FixedForm.key(FormLines.name(row, fields)))
                .distinct()
                .count();
    }

    private static List<Integer> fields(Frame frame, Meaning meaning) {
        return IntStream.range(0, frame.names().size())
                .filter(field -> Vocabulary.occursIn(meaning, frame.names().get(field)))
                .boxed()
                .toList();
    }
}
