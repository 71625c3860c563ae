package io.landfall.totals.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A statement as pages, receipts and the command line show it: what the file has, less each item, is what counts.
 *
 * @param isJoined whether it is that of a folder or a period
 */
public record ShownStatement(Statement statement, boolean isJoined) {
    private static final int MAX_AMOUNTS = 3;

    /** Of one file. */
    public ShownStatement(Statement statement) {
        this(statement, false);
    }

    /**
     * One line of the statement.
     *
     * @param count empty if it has no lines of the file, as when a correction changed only an amount
     * @param amounts one for each column, with the sign by which it changes the total; none for headings and other tables
     * @param item empty for the line of the whole file
     */
    public record Line(Message label, Message count, List<BigDecimal> amounts, Optional<Item> item) {
        public boolean is(Kind kind) {
            return item.filter(own -> own.kind() == kind).isPresent();
        }

        /** Whether it is one of those between the file and what counts. */
        public boolean isDeducted() {
            return item.filter(own -> deducts(own.kind())).isPresent();
        }
    }

    private static boolean deducts(Kind kind) {
        return kind.hasAmounts() && kind != Kind.COUNTED;
    }

    /** Whether a person can make such lines rows. */
    public static boolean canBeTakenBack(Kind kind) {
        return switch (kind) {
            case UNPROVEN, DIFFERING_SUMS, ANSWERED, MARKED -> true;
            case PROVEN, REPLACED, REJECTED, CHANGED, COUNTED, HEADINGS, OTHER_TABLES -> false;
        };
    }

    /** The lines that add up. If all of the file counts, that is the only one. */
    public List<Line> balance() {
        List<Line> lines = new ArrayList<>();
        statement.items().stream()
                .filter(item -> deducts(item.kind()))
                .forEach(item -> lines.add(
                        line(item, amounts(column -> item.amount(column).negate()))));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    new Line(
                            isJoined ? Message.of("statement.in-files") : Message.of("statement.in-file"),
                            count(statement.linesInFile()),
                            amounts(statement::amountInFile),
                            Optional.empty()));
        }
        Item counted = statement.item(Kind.COUNTED).orElse(new Item(Kind.COUNTED, 0, List.of()));
        lines.add(line(counted, amounts(counted::amount)));
        return lines;
    }

    /** The lines that are no part of the balance. */
    public List<Line> others() {
        return statement.items().stream()
                .filter(item -> !item.kind().hasAmounts())
                .map(item -> line(item, List.of()))
                .toList();
    }

    private static Line line(Item item, List<BigDecimal> amounts) {
        Message count = item.kind() == Kind.COUNTED
                ? Message.of("statement.rows").with("count", item.lines())
                : item.lines() > 0 ? count(item.lines()) : Message.NONE;
        return new Line(called(item.kind()), count, amounts, Optional.of(item));
    }

    /** All amounts of a column get the same number of decimal places, so that they line up. */
    private List<BigDecimal> amounts(IntFunction<BigDecimal> ofColumn) {
        return IntStream.range(0, statement.columns().size())
                .mapToObj(column -> ofColumn.apply(column)
                        .setScale(Math.max(0, statement.amountInFile(column).scale())))
                .toList();
    }

    private static Message count(long lines) {
        return Message.of("statement.lines").with("count", lines);
    }

    /** A kind for people. */
    public static Message called(Kind kind) {
        return switch (kind) {
            case UNPROVEN -> Message.of("statement.unproven");
            case DIFFERING_SUMS -> Message.of("statement.differing-sums");
            case ANSWERED -> Message.of("statement.answered");
            case MARKED -> Message.of("statement.marked");
            case PROVEN -> Message.of("statement.proven");
            case REPLACED -> Message.of("statement.replaced");
            case REJECTED -> Message.of("statement.rejected");
            case CHANGED -> Message.of("statement.changed");
            case COUNTED -> Message.of("statement.counted");
            case HEADINGS -> Message.of("statement.headings");
            case OTHER_TABLES -> Message.of("statement.other-tables");
        };
    }

    /** What may be lost, in one sentence. */
    public Optional<Message> loss() {
        return statement
                .item(Kind.UNPROVEN)
                .map(item -> Message.of("statement.lost").with("figures", figures(item)));
    }

    /** The lines and the first amounts of an item, such as {@code 23 lines with 16,444.25 in "Amount"}. */
    public Message figures(Item item) {
        List<BigDecimal> sums = amounts(item::amount);
        List<Message> named = IntStream.range(0, sums.size())
                .filter(column -> sums.get(column).signum() != 0)
                .mapToObj(column -> Message.of("statement.amount")
                        .with("amount", sums.get(column))
                        .with("column", statement.columns().get(column)))
                .toList();
        if (named.isEmpty()) {
            return count(item.lines());
        }
        Message amounts = Phrases.first(named, MAX_AMOUNTS);
        return item.lines() == 0
                ? amounts
                : Message.of("statement.lines-with")
                        .with("lines", count(item.lines()))
                        .with("amounts", amounts);
    }

    /** Whether a statement shows what a note says: which lines are no rows, or that the total agrees. */
    public static boolean replaces(Message note) {
        return switch (note.code()) {
            case "reading.left-out" -> true;
            case "reading.total" ->
                note.values().get("verdict") instanceof Message verdict
                        && verdict.code().equals("reading.total.agrees");
            case "sheet.on" -> note.values().get("text") instanceof Message text && replaces(text);
            default -> false;
        };
    }

    /** For programs. Amounts are texts, so that no reader of JSON rounds them. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        statement.columns().forEach(json.putArray("columns")::add);
        json.put("lines", statement.linesInFile());
        put(json, amounts(statement::amountInFile));
        ArrayNode items = json.putArray("items");
        statement.items().forEach(item -> put(items.addObject(), item));
        return json;
    }

    void put(ObjectNode json, Item item) {
        json.put("kind", CheckList.word(item.kind())).put("lines", item.lines());
        put(json, item.kind().hasAmounts() ? amounts(item::amount) : List.of());
        ArrayNode places = json.putArray("places");
        item.places()
                .forEach(place -> places.addObject()
                        .put("entry", place.entry())
                        .put("sheet", place.sheet())
                        .put("lines", place.lines()));
        ArrayNode excerpts = json.putArray("excerpts");
        for (Statement.Excerpt excerpt : item.excerpts()) {
            ObjectNode line = excerpts.addObject().put("sheet", excerpt.sheet()).put("line", excerpt.line());
            excerpt.cells().forEach(line.putArray("cells")::add);
        }
    }

    private static void put(ObjectNode json, List<BigDecimal> amounts) {
        amounts.stream().map(BigDecimal::toPlainString).forEach(json.putArray("amounts")::add);
    }
}
