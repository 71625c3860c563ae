package io.landfall.reading.header;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Table;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Periods;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.Frame;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the fields of a table that has a column for each period. */
public final class CrossTable {

    private CrossTable() {}

    /** The fields whose names are periods. Quarters and years among months or days are totals, and are left out. */
    public static List<Integer> periods(List<String> names) {
        List<Integer> all = IntStream.range(0, names.size())
                .filter(field -> Periods.isPeriod(names.get(field)))
                .boxed()
                .toList();
        List<Integer> fine = all.stream()
                .filter(field -> !Periods.isCoarse(names.get(field)))
                .toList();
        List<Integer> parts = fine.isEmpty()
                ? all.stream()
                        .filter(field -> !names.get(field).matches("\\d{4}\\D*")
                                || names.get(field).contains("I"))
                        .toList()
                : fine;
        return parts.size() > all.size() / 2 ? parts : all;
    }

    /** Gives the free fields of periods to the column of values, if the contract has one. */
    public static void match(DatasetContract contract, Frame frame, int[] columnOfField)
            throws UnreadableFileException {
        if (contract.reading().unpivot().isEmpty()) {
            return;
        }
        List<Integer> fields = periods(frame.names()).stream()
                .filter(field -> columnOfField[field] < 0)
                .toList();
        if (fields.isEmpty()) {
            throw new UnreadableFileException(
                    "missing-columns", Message.of("sheet.no-periods").with("names", Decisions.listed(frame.names())));
        }
        int value = contract.indexOf(contract.reading().unpivot().get().value());
        fields.forEach(field -> columnOfField[field] = value);
    }

    /** The layout with its periods, if it is that of a cross table. */
    public static Table pinned(DatasetContract contract, Frame frame, Table table) {
        if (contract.reading().unpivot().isEmpty()) {
            return table;
        }
        ReadingRules.Unpivot cross = contract.reading().unpivot().get();
        Column period = contract.columns().get(contract.indexOf(cross.period()));
        int value = contract.indexOf(cross.value());
        int[] columnOfField = table.fields().columnOfField();
        List<String> periods = IntStream.range(0, columnOfField.length)
                .filter(field -> columnOfField[field] == value)
                .mapToObj(frame.names()::get)
                .toList();
        Map<String, Spelling> spellings = new HashMap<>(table.spellings());
        spellings.put(period.name(), Spelling.of(List.of(), List.of())); // reads ISO dates, whatever is declared
        return new Table(
                table.entry(),
                table.syntax(),
                table.lines(),
                table.fields().withPeriods(Periods.valuesOf(periods, period.type())),
                spellings,
                table.total(),
                table.sampled());
    }

    /** The frame with a row more above or below its header, if that distinguishes more periods or gives them their years. */
    static Frame widened(Frame frame, ColumnNames names) {
        List<Row> head = frame.rows();
        int from = frame.titles().size();
        int to = from + frame.header().size();
        return Stream.of(
                        frame,
                        Frame.of(head, from, Math.min(head.size(), to + 1)),
                        Frame.of(head, Math.max(0, from - 1), to))
                .filter(each -> names.count(each.names()) >= names.count(frame.names()))
                .max(Comparator.comparingInt(each -> periods(each.names()).stream()
                        .map(each.names()::get)
                        .distinct()
                        .mapToInt(name -> Periods.firstDay(name).isPresent() ? 2 : 1)
                        .sum()))
                .orElse(frame);
    }
}
