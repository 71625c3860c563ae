package io.landfall.job.control.corrections;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.RejectOverview.Filter;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.drafting.trial.EditCells;
import io.landfall.job.control.order.Order;
import io.landfall.rows.correction.Correction;
import io.landfall.rows.correction.DropRows;
import io.landfall.rows.manifest.CellEdit;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the arguments of commands about rejected rows. */
public final class OrderedCorrections {
    private OrderedCorrections() {}

    /** What {@code correct} does. */
    public static Correction cells(Order order, DatasetContract contract, String hdfs, Instant now)
            throws RefusedException {
        List<EditCells.Cell> cells = new ArrayList<>();
        for (EditCells.Cell cell : parse(order.required(Argument.CELLS))) {
            cells.add(new EditCells.Cell(
                    cell.line(), cell.sheet(), cell.row(), column(cell.column(), contract), cell.text()));
        }
        CellEdit.Author author = new CellEdit.Author(
                order.person(),
                Optional.of(now),
                order.find(Argument.REASON).map(Order::shortened).orElse("").strip());
        return new EditCells(
                cells, new EditCells.Terms(author, order.find(Argument.LANGUAGE), order.isOn(Argument.UNDO), hdfs));
    }

    private static List<EditCells.Cell> parse(String json) throws RefusedException {
        List<EditCells.Cell> cells;
        try {
            cells = Arrays.asList(Json.read(json, EditCells.Cell[].class));
        } catch (UncheckedIOException e) {
            throw new RefusedException(Message.of("correction.bad-cells"));
        }
        if (cells.isEmpty() || cells.stream().anyMatch(Objects::isNull)) {
            throw new RefusedException(Message.of("correction.bad-cells"));
        }
        return cells;
    }

    /** What {@code drop} does. */
    public static Correction drop(Order order, DatasetContract contract) {
        Filter filter = filter(order, contract);
        Optional<String> sheet = order.find(Argument.SHEET);
        Optional<Long> row = order.find(Argument.ROW);
        return new DropRows(
                reject -> reject.matches(filter)
                        && sheet.map(reject.place().sheet()::equals).orElse(true)
                        && row.map(number -> number == reject.why().row()).orElse(true),
                order.find(Argument.LINES).stream()
                        .flatMap(lines -> Stream.of(lines.split(",")))
                        .map(Long::valueOf)
                        .toList(),
                Order.shortened(order.required(Argument.REASON)),
                Order.shortened(order.requestedBy()));
    }

    /** SQL may name a column that the contract does not declare. */
    private static Filter filter(Order order, DatasetContract contract) {
        Filter given = Filter.of(order.arguments());
        return new Filter(given.column().map(word -> find(word, contract).orElse(word)), given.rule(), given.value());
    }

    static Replacement replacement(Order order, DatasetContract contract) throws RefusedException {
        String text = order.required(Argument.VALUE);
        if (order.isOn(Argument.PART) && text.isEmpty()) {
            throw new RefusedException(Message.of("correction.no-part"));
        }
        return new Replacement(
                column(order.required(Argument.COLUMN), contract),
                text,
                order.isOn(Argument.PART),
                order.find(Argument.BY).orElse(""));
    }

    /** The name of the column with a name, a title or a header. */
    static String column(String word, DatasetContract contract) throws RefusedException {
        return find(word, contract)
                .orElseThrow(() -> new RefusedException(Message.of("correction.unknown-column")
                        .with("column", Order.shortened(word))
                        .with(
                                "hint",
                                Phrases.didYouMean(
                                        word,
                                        contract.columns().stream()
                                                .flatMap(column -> Stream.of(column.name(), column.title()))
                                                .toList()))));
    }

    private static Optional<String> find(String word, DatasetContract contract) {
        return contract.indexOf(word) >= 0
                ? Optional.of(word)
                : contract.columns().stream()
                        .filter(column ->
                                column.title().equals(word) || column.source().equals(word))
                        .map(Column::name)
                        .findFirst();
    }
}
