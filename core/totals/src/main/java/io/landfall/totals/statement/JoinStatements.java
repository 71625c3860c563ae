package io.landfall.totals.statement;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Item;
import io.landfall.contract.reading.Statement.Kind;
import io.landfall.totals.statement.StatedFiles.File;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Adds up the statements of files to that of a folder or a period. The counted rows come from the totals that people see, and all else
 * from the files' statements, so the two check each other. Of a file with ended rows, what does not count is replaced.
 *
 * <p>Lines that are no rows have no date. A period has them if it has rows of their file.
 */
public final class JoinStatements {
    private static final int MAX_NAMES = 3;
    private static final int CENT_DIGITS = 2;

    /** A sum of binary numbers has noise beyond so many digits, which depends on their order. */
    private static final MathContext BINARY_DIGITS = new MathContext(14);

    private static final int AGREEING_DIGITS = 11;

    private final TotalRules rules;
    private final StatedFiles files;
    private final Counted total;
    private final List<Column> columns;
    private final List<JoinedStatement.Part> parts = new ArrayList<>();
    private final List<String> withoutStatement = new ArrayList<>();
    private final List<String> withoutAmounts = new ArrayList<>();
    private final List<String> shared = new ArrayList<>();
    private final List<String> partlyReplaced = new ArrayList<>();

    /**
     * Rows that count, by the totals.
     *
     * @param sums by the names of their columns
     */
    public record Counted(long rows, Map<String, BigDecimal> sums) {
        BigDecimal sum(Column column) {
            return sums.getOrDefault(column.name(), BigDecimal.ZERO);
        }
    }

    /** Gives the rows of a file that count in the days. It is asked only if needed, since it may have to read them. */
    public interface Totals {
        Counted of(File file) throws IOException;
    }

    /** Takes the totals of the days. The statement has those of their columns that are plain sums; leave out those with several units. */
    public JoinStatements(TotalRules rules, StatedFiles files, Counted total) {
        DatasetContract contract = rules.contract();
        this.rules = rules;
        this.files = files;
        this.total = total;
        this.columns = total.sums().keySet().stream()
                .filter(name -> isPlainSum(rules, name))
                .sorted(Comparator.comparingInt(contract.overview().sums()::indexOf))
                .limit(Statement.MAX_COLUMNS)
                .map(name -> contract.columns().get(contract.indexOf(name)))
                .toList();
    }

    /** Whether the amounts of a column can be added over lines and files. */
    private static boolean isPlainSum(TotalRules rules, String column) {
        return rules.form().isEmpty()
                && rules.contract().overview().sums().contains(column)
                && rules.measure(column).summary() == Measure.Summary.SUM;
    }

    /** Adds one of the files, with the statement of its ledger entry. */
    public void add(File file, Optional<Statement> own, Totals totals) throws IOException {
        int[] places = columns.stream()
                .mapToInt(column -> own.map(found -> placeOf(column, found)).orElse(-1))
                .toArray();
        List<Item> items = own.map(Statement::items).orElseGet(() -> itemsWithoutStatement(file)).stream()
                .map(item -> withAmounts(item, at -> places[at] < 0 ? BigDecimal.ZERO : item.amount(places[at])))
                .toList();
        boolean hasAllColumns = IntStream.of(places).allMatch(place -> place >= 0);
        List<Item> share;
        if (!file.counts()) {
            share = file.isWithin() ? uncounted(file, items) : List.of();
            noteIf(!file.isWithin(), partlyReplaced, file);
        } else if (file.isWhole() && hasAllColumns && files.days().equals(Days.ALL)) {
            share = items;
        } else {
            share = counting(file, items, places, totals.of(file));
        }
        if (!share.isEmpty()) {
            boolean hasOtherLines = share.stream().anyMatch(JoinStatements::isDeducted);
            noteIf(own.isEmpty() && file.counts(), withoutStatement, file);
            noteIf(!hasAllColumns && hasOtherLines, withoutAmounts, file);
            parts.add(new JoinedStatement.Part(file, statement(share)));
        }
    }

    private static List<Item> itemsWithoutStatement(File file) {
        return List.of(
                new Item(Kind.COUNTED, file.version().stored().rows(), List.of()),
                new Item(Kind.REJECTED, file.version().stored().rejected(), List.of()));
    }

    /**
     * A statement names its columns by their titles when it was made, which are the headers unless a person has set others. Columns with
     * the same title keep their order.
     */
    private int placeOf(Column column, Statement own) {
        DatasetContract contract = rules.contract();
        for (String title : List.of(Statement.title(column.title()), Statement.title(column.source()))) {
            List<String> namesakes = contract.overview().sums().stream()
                    .filter(name -> name.equals(column.name())
                            || Statement.title(contract.titleOf(name)).equals(title))
                    .toList();
            int[] found = IntStream.range(0, own.columns().size())
                    .filter(at -> own.columns().get(at).equals(title))
                    .toArray();
            if (found.length == namesakes.size()) {
                return found[namesakes.indexOf(column.name())];
            }
        }
        return -1;
    }

    /** Nothing that such a file lacks is missing from the total, so only its proven sums stay apart. */
    private List<Item> uncounted(File file, List<Item> items) {
        Kind kind = file.version().status() == Decision.Status.LEFT_OUT ? Kind.ANSWERED : Kind.REPLACED;
        return items.stream()
                .filter(item -> item.kind().hasAmounts())
                .map(item -> item.kind() == Kind.PROVEN ? item : new Item(kind, item.lines(), item.amounts()))
                .toList();
    }

    private List<Item> counting(File file, List<Item> items, int[] places, Counted counted) {
        boolean isWithin = file.isWithin() && counted.rows() == file.rows();
        noteIf(!isWithin && !file.isWhole(), partlyReplaced, file);
        if (counted.rows() == 0 && !isWithin) {
            return List.of();
        }
        List<Item> share = new ArrayList<>(items);
        share.removeIf(item -> item.kind() == Kind.COUNTED);
        noteIf(!isWithin && share.stream().anyMatch(JoinStatements::isDeducted), shared, file);
        Item stored = statement(items).item(Kind.COUNTED).orElse(new Item(Kind.COUNTED, 0, List.of()));
        Item current = item(Kind.COUNTED, counted.rows(), at -> counted.sum(columns.get(at)));
        if (!isWithin) {
            share.add(current);
        } else if (file.isWhole()) {
            share.add(withAmounts(stored, at -> (places[at] < 0 ? current : stored).amount(at)));
        } else {
            share.add(current);
            share.add(item(
                    Kind.REPLACED,
                    stored.lines() - current.lines(),
                    at -> places[at] < 0 ? BigDecimal.ZERO : stored.amount(at).subtract(current.amount(at))));
        }
        return Collections.unmodifiableList(share);
    }

    private static boolean isDeducted(Item item) {
        return item.kind().hasAmounts() && item.kind() != Kind.COUNTED && (item.lines() > 0 || item.hasAmount());
    }

    private static void noteIf(boolean holds, List<String> names, File file) {
        if (holds) {
            names.add(file.name());
        }
    }

    /**
     * The statement of the files that were added.
     *
     * @param inSeveralUnits the columns that are left out for that reason
     */
    public JoinedStatement finish(Set<String> inSeveralUnits) {
        Statement sum = statement(parts.stream()
                .flatMap(part -> part.statement().items().stream())
                .map(item -> new Item(item.kind(), item.lines(), item.amounts()))
                .toList());
        Item ofFiles = sum.item(Kind.COUNTED).orElse(new Item(Kind.COUNTED, 0, List.of()));
        Item ofTotals = item(Kind.COUNTED, total.rows(), at -> total.sum(columns.get(at)));
        // The total of snapshots has only some of the rows that count.
        Item counted = rules.isSnapshots() ? withAmounts(ofTotals, ofFiles::amount) : ofTotals;
        List<Item> items = new ArrayList<>(List.of(withAmounts(counted, at -> exact(at, counted))));
        sum.items().stream()
                .filter(item -> item.kind() != Kind.COUNTED)
                .forEach(item -> items.add(withAmounts(item, at -> rounded(item.amount(at), exact(at, counted)))));
        return new JoinedStatement(
                statement(items), List.copyOf(parts), difference(counted, ofFiles), notes(ofTotals, inSeveralUnits));
    }

    private BigDecimal exact(int column, Item item) {
        return isBinary(column) ? item.amount(column).round(BINARY_DIGITS).stripTrailingZeros() : item.amount(column);
    }

    /** A mean below a table may have any number of decimals. */
    private static BigDecimal rounded(BigDecimal amount, BigDecimal counted) {
        int digits = Math.max(CENT_DIGITS, counted.scale());
        return amount.scale() > digits ? amount.setScale(digits, RoundingMode.HALF_UP) : amount;
    }

    private boolean isBinary(int column) {
        return columns.get(column).type() instanceof ColumnType.Float64;
    }

    private Message difference(Item counted, Item ofFiles) {
        List<Message> differences = new ArrayList<>();
        if (counted.lines() != ofFiles.lines()) {
            differences.add(Message.of("statement.rows").with("count", Math.abs(counted.lines() - ofFiles.lines())));
        }
        Item gap = item(Kind.COUNTED, 0, at -> counted.amount(at).subtract(ofFiles.amount(at)));
        differences.addAll(amounts(gap, at -> gap.amount(at).abs().compareTo(noise(at)) > 0));
        return differences.isEmpty()
                ? Message.NONE
                : Message.of("statement.differs").with("differences", differences);
    }

    private BigDecimal noise(int column) {
        return isBinary(column)
                ? parts.stream()
                        .flatMap(part -> part.statement().items().stream())
                        .map(item -> item.amount(column).abs())
                        .reduce(BigDecimal.ONE, BigDecimal::add)
                        .movePointLeft(AGREEING_DIGITS)
                : BigDecimal.ZERO;
    }

    private List<Message> amounts(Item item, IntPredicate isWanted) {
        return IntStream.range(0, columns.size())
                .filter(isWanted)
                .mapToObj(at -> Message.of("statement.amount")
                        .with("amount", exact(at, item))
                        .with("column", Statement.title(columns.get(at).title())))
                .toList();
    }

    private List<Message> notes(Item ofTotals, Set<String> inSeveralUnits) {
        List<Message> notes = new ArrayList<>();
        if (rules.isSnapshots() && !columns.isEmpty()) {
            notes.add(Message.of("statement.snapshots").with("totals", amounts(ofTotals, any -> true)));
        }
        List<String> mixed = rules.contract().overview().sums().stream()
                .filter(name -> inSeveralUnits.contains(name) && isPlainSum(rules, name))
                .map(name -> Statement.title(rules.contract().titleOf(name)))
                .toList();
        note(notes, mixed, names -> Message.of("statement.several-units").with("columns", names));
        note(notes, files.waiting(), names -> Message.of("statement.waiting").with("files", names));
        note(
                notes,
                files.unreadable(),
                names -> Message.of("statement.unreadable").with("files", names));
        note(notes, withoutStatement, names -> Message.of("statement.none").with("files", names));
        note(notes, withoutAmounts, names -> Message.of("statement.no-amounts").with("files", names));
        note(notes, shared, names -> Message.of("statement.shared").with("files", names));
        note(
                notes,
                partlyReplaced,
                names -> Message.of("statement.partly-replaced").with("files", names));
        return List.copyOf(notes);
    }

    private static void note(List<Message> notes, List<String> names, UnaryOperator<Message> sentence) {
        if (!names.isEmpty()) {
            notes.add(sentence.apply(Phrases.first(names, MAX_NAMES)));
        }
    }

    private Statement statement(List<Item> items) {
        return new Statement(columns.stream().map(Column::title).toList(), items);
    }

    private Item item(Kind kind, long lines, IntFunction<BigDecimal> amounts) {
        return withAmounts(new Item(kind, lines, List.of()), amounts);
    }

    private Item withAmounts(Item item, IntFunction<BigDecimal> amounts) {
        return new Item(
                item.kind(),
                item.lines(),
                IntStream.range(0, item.kind().hasAmounts() ? columns.size() : 0)
                        .mapToObj(amounts)
                        .toList(),
                item.places(),
                List.of());
    }
}
