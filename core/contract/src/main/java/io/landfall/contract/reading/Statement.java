package io.landfall.contract.reading;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.text.UntrustedText;
import java.math.BigDecimal;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What became of the lines and the amounts of a file. The items add up to what the file has, as the lines of a bank statement do.
 *
 * @param columns the titles of the columns of amounts; external text
 * @param items at most one of each kind, in the order of the kinds; those without lines and amounts are dropped
 */
public record Statement(List<String> columns, List<Item> items) {

    /** So many lines of an item are kept with their cells. */
    public static final int MAX_EXCERPTS = 10;

    /** The most columns of amounts. */
    public static final int MAX_COLUMNS = 6;

    private static final int MAX_CELLS = 16;
    private static final int MAX_CELL_LENGTH = 60;

    /** Joins the items of each kind. */
    public Statement {
        columns = columns.stream().limit(MAX_COLUMNS).map(Statement::title).toList();
        Map<Kind, Item> byKind = new EnumMap<>(Kind.class);
        items.stream()
                .filter(item -> item.lines() > 0 || item.hasAmount())
                .forEach(item -> byKind.merge(item.kind(), item, Item::plus));
        items = List.copyOf(byKind.values());
    }

    /** The title of a column as a statement has it. */
    public static String title(String title) {
        return UntrustedText.line(title, MAX_CELL_LENGTH);
    }

    /** What became of some lines. What is lost stands first. */
    public enum Kind {
        /** They are in no row, and nothing proves that they are derived from rows. */
        UNPROVEN,
        /** They look like sums, and differ from the sums of the rows. */
        DIFFERING_SUMS,
        /** Like the two above, but an answer to a question left them out. */
        ANSWERED,
        /** Like the two above, but a mark or another setting of the contract left them out. */
        MARKED,
        /** Sums, means, shares, taxes and balances that follow from the rows, and lines that the file's own total leaves out. */
        PROVEN,
        /** Stored rows that do not count, since other files have them. Only the statement of a folder or a period has them. */
        REPLACED,
        /** Rows that broke a rule. */
        REJECTED,
        /** Rows that a person, a step or the SQL of the contract dropped, and what corrections, steps and SQL changed. */
        CHANGED,
        /** The stored rows. */
        COUNTED,
        /** Titles, headings, repeated headers and remarks. They have no amounts. */
        HEADINGS,
        /** Lines with figures on other sheets and in other tables, or that repeat stored rows. They have no amounts. */
        OTHER_TABLES;

        /** Whether its lines and amounts are part of what the file's table has. */
        public boolean hasAmounts() {
            return this != HEADINGS && this != OTHER_TABLES;
        }
    }

    /**
     * The lines of one kind.
     *
     * @param lines their number; that of rows, if they are rows
     * @param amounts their sum in each of {@link #columns()}
     * @param places where all of them are, unless they are rows, headings or other tables. An event has none
     * @param excerpts the first of them, unless they are rows
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Item(
            Kind kind,
            long lines,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<BigDecimal> amounts,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Place> places,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<Excerpt> excerpts) {

        /** Copies the lists, and keeps the first excerpts. */
        public Item {
            amounts = amounts.stream().limit(MAX_COLUMNS).toList();
            places = List.copyOf(places);
            excerpts = excerpts.stream().limit(MAX_EXCERPTS).toList();
        }

        /** Of rows. */
        public Item(Kind kind, long lines, List<BigDecimal> amounts) {
            this(kind, lines, amounts, List.of(), List.of());
        }

        public BigDecimal amount(int column) {
            return column < amounts.size() ? amounts.get(column) : BigDecimal.ZERO;
        }

        public boolean hasAmount() {
            return amounts.stream().anyMatch(amount -> amount.signum() != 0);
        }

        private Item plus(Item other) {
            return new Item(
                    kind,
                    lines + other.lines,
                    IntStream.range(0, Math.max(amounts.size(), other.amounts.size()))
                            .mapToObj(column -> amount(column).add(other.amount(column)))
                            .toList(),
                    Stream.concat(places.stream(), other.places.stream()).toList(),
                    Stream.concat(excerpts.stream(), other.excerpts.stream()).toList());
        }
    }

    /**
     * Lines of one text or sheet.
     *
     * @param entry its number in the container, from 0
     * @param sheet empty for a text; external text
     * @param lines in the notation of {@link Lines#skipped()}
     */
    public record Place(int entry, String sheet, String lines) {}

    /**
     * A line with its first cells that are not blank.
     *
     * @param sheet empty for a text; external text
     * @param cells external text
     */
    public record Excerpt(String sheet, long line, List<String> cells) {

        /** Shortens the cells. */
        public Excerpt {
            sheet = UntrustedText.line(sheet, MAX_CELL_LENGTH);
            cells = cells.stream()
                    .limit(MAX_CELLS)
                    .map(cell -> UntrustedText.line(cell, MAX_CELL_LENGTH))
                    .toList();
        }
    }

    public Optional<Item> item(Kind kind) {
        return items.stream().filter(item -> item.kind() == kind).findFirst();
    }

    /** The lines that the file has in its table, without headings. */
    public long linesInFile() {
        return items.stream()
                .filter(item -> item.kind().hasAmounts())
                .mapToLong(Item::lines)
                .sum();
    }

    /** What those lines have in a column. */
    public BigDecimal amountInFile(int column) {
        return items.stream().map(item -> item.amount(column)).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    public Statement plus(List<Item> more) {
        return new Statement(
                columns, Stream.concat(items.stream(), more.stream()).toList());
    }

    /** The same where answers were only recommendations, as with {@code --yes}. They prove nothing. */
    public Statement unconfirmed() {
        return new Statement(
                columns,
                items.stream()
                        .map(item -> item.kind == Kind.ANSWERED
                                ? new Item(Kind.UNPROVEN, item.lines, item.amounts, item.places, item.excerpts)
                                : item)
                        .toList());
    }

    /** As an event has it, which must fit into a message of Kafka: without places, and with fewer excerpts of lines that are not in doubt. */
    public Statement withoutPlaces() {
        return new Statement(
                columns,
                items.stream()
                        .map(item -> new Item(
                                item.kind,
                                item.lines,
                                item.amounts,
                                List.of(),
                                item.excerpts.stream()
                                        .limit(
                                                item.kind == Kind.UNPROVEN || item.kind == Kind.ANSWERED
                                                        ? MAX_EXCERPTS
                                                        : MAX_EXCERPTS / 2)
                                        .toList()))
                        .toList());
    }
}
