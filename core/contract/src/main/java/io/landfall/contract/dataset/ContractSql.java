package io.landfall.contract.dataset;

import io.landfall.contract.internal.formula.Evaluation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The SQL of a contract, which goes over the typed rows of each file.
 *
 * @param text views and macros of the file beside the contract; see {@code docs/reference/datasets/sql.md}
 * @param tables names of the views that are stored as further tables of each file
 * @param lists small tables that lie beside the contract, as CSV, by name
 * @param datasets others whose rows the SQL reads
 * @param columns terms of {@code transformLogic}
 * @param checks queries of {@code quality}
 * @param evaluated see {@link #evaluation}
 */
public record ContractSql(
        String text,
        List<String> tables,
        Map<String, String> lists,
        List<String> datasets,
        List<Computed> columns,
        List<Check> checks,
        Optional<Evaluation> evaluated) {
    public ContractSql {
        tables = List.copyOf(tables);
        lists = Map.copyOf(lists);
        datasets = List.copyOf(datasets);
        columns = List.copyOf(columns);
        checks = List.copyOf(checks);
    }

    /** Without formulas. */
    public ContractSql(
            String text,
            List<String> tables,
            Map<String, String> lists,
            List<String> datasets,
            List<Computed> columns,
            List<Check> checks) {
        this(text, tables, lists, datasets, columns, checks, Optional.empty());
    }

    /** The SQL of a file alone. */
    public ContractSql(String text, List<String> tables) {
        this(text, tables, Map.of(), List.of(), List.of(), List.of());
    }

    /** Formulas, steps, rules and limits; the type is internal. */
    public Evaluation evaluation() {
        return evaluated.orElse(Evaluation.NONE);
    }

    /** The same with formulas, and the datasets in which they look values up. */
    ContractSql with(Evaluation evaluation) {
        List<String> read = Stream.concat(datasets.stream(), evaluation.datasets().stream())
                .distinct()
                .toList();
        return new ContractSql(text, tables, lists, read, columns, checks, Optional.of(evaluation));
    }

    /** Where a piece of SQL stands in the contract. */
    public record Place(String path, int line, int column) {}

    /**
     * A column whose value comes from a term.
     *
     * @param name of the column
     * @param term what is computed from the values of the row
     */
    public record Computed(String name, String term, Place place) {}

    /**
     * A query that gives one number, which must be the right one.
     *
     * @param name what people call it
     * @param table name of the table in the query, beside {@code object}
     * @param demand what stands behind the number in SQL, such as {@code = 0}
     */
    public record Check(String name, String table, String query, String demand, Place place) {}

    /** Whether its rows may have such a column: the SQL or one of its lists names it, or it reads other datasets. */
    public boolean mayAdd(String column) {
        Pattern word = Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(column) + "(?!\\w)");
        return (!datasets.isEmpty() && !text.isEmpty())
                || Stream.concat(
                                Stream.of(text),
                                lists.values().stream()
                                        .flatMap(list -> list.lines().limit(1)))
                        .anyMatch(word.asPredicate());
    }

    /** Whether another contract says the same, wherever in it. */
    public boolean isSame(ContractSql other) {
        return withoutPlaces().equals(other.withoutPlaces());
    }

    private ContractSql withoutPlaces() {
        Place none = new Place("", 0, 0);
        return new ContractSql(
                text,
                tables,
                lists,
                datasets,
                columns.stream()
                        .map(column -> new Computed(column.name(), column.term(), none))
                        .toList(),
                checks.stream()
                        .map(check -> new Check(check.name(), check.table(), check.query(), check.demand(), none))
                        .toList(),
                evaluated.map(Evaluation::withoutTitles));
    }
}
