package io.landfall.contract.current;

import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A contract's {@code sameKey} as SQL. Of the rows with one key, the first or the last is current, by {@link FileOrder} and
 * then by the number of the row; it replaces the others. A row that lacks a part of the key is always current.
 */
public record KeyRule(SameKey sameKey) {
    /** The rule under which {@link Kept#REJECT} lists replaced rows among the rejected ones. */
    public static final String RULE = "sameKey";

    /** The reason that is given for such a row. */
    public static final Message CODED_REASON = Message.of("row.same-key");

    /** The same in English. */
    public static final String REASON = CODED_REASON.english();

    /**
     * What follows {@code ORDER BY} so that the current row of a key is the first.
     *
     * @param terms sort rows by their files and then by their numbers, in ascending order
     */
    public String precedence(String... terms) {
        String direction = sameKey.kept() == Kept.LAST ? " DESC" : "";
        return Stream.of(terms).map(term -> term + direction).collect(Collectors.joining(", "));
    }

    /**
     * A term in standard SQL that is true for current rows. It must see the rows of all {@link #contenders}.
     *
     * @param column gives the term for a column of the key
     * @param terms see {@link #precedence}
     */
    public String isCurrent(UnaryOperator<String> column, String... terms) {
        List<String> key = sameKey.columns().stream().map(column).toList();
        return "(" + String.join(" IS NULL OR ", key) + " IS NULL OR row_number() OVER (PARTITION BY "
                + String.join(", ", key) + " ORDER BY " + precedence(terms) + ") = 1)";
    }

    /**
     * A query for DuckDB: the rows of some files, with the further column {@code _is_current}.
     *
     * @param parts a table with stored rows, which has the columns of the key
     * @param files at least one {@code <fileId>-g<generation>}, sorted by {@link FileOrder}
     */
    public String mark(String parts, List<String> files) {
        String positions = IntStream.range(0, files.size())
                .mapToObj(position -> "('" + files.get(position).replace("'", "''") + "', " + position + ")")
                .collect(Collectors.joining(", "));
        return "SELECT _part.*, " + isCurrent(name -> "_part.\"" + name + '"', "_position", "_row")
                + " AS _is_current FROM " + parts + " AS _part JOIN (VALUES " + positions
                + ") AS _files (_key, _position) ON _file_id || '-g' || _generation = _key";
    }

    /**
     * Some files and all that can replace their rows, in the given order.
     *
     * @param files sorted by {@link FileOrder}
     */
    public <T> List<T> contenders(List<T> files, Predicate<T> isChosen) {
        int[] chosen = IntStream.range(0, files.size())
                .filter(position -> isChosen.test(files.get(position)))
                .toArray();
        if (chosen.length == 0) {
            return List.of();
        }
        return sameKey.kept() == Kept.LAST
                ? files.subList(chosen[0], files.size())
                : files.subList(0, chosen[chosen.length - 1] + 1);
    }
}
