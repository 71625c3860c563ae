package io.landfall.contract.form.saved;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.internal.summary.Summaries;
import io.landfall.contract.internal.weight.PriceWeights;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What someone chose for a report without SQL.
 *
 * @param groups one or two of {@link #groupsOf}
 * @param chart of the {@linkplain #leadingFigure leading figure} by the first group
 * @param across whether the second group, which is a period then, has columns instead of lines
 * @param sorting without it, periods and the lines of a form keep their order, and other groups begin with the largest
 */
public record ReportPlan(
        String title,
        String language,
        List<String> groups,
        List<Figure> figures,
        Chart chart,
        Optional<Filter> filter,
        Optional<Boolean> across,
        Optional<Sorting> sorting) {
    /** Groups by the sender of a row's file. No column's name begins with an underscore. */
    public static final String SENDER = "_sender";

    /** Groups by the line of a fixed form. */
    public static final String LINE = "_line";

    /** Groups by the date of a row; each is a unit of SQL's {@code date_trunc} after the underscore. */
    public static final List<String> TIMES = List.of("_month", "_day", "_week", "_quarter", "_year");

    /** More don't fit on a page. */
    public static final int MAX_FIGURES = 5;

    /** A chart shows so many of the largest groups, unless they are times. */
    public static final int MAX_DRAWN = 8;

    private static final int MAX_TITLE_LENGTH = 150;

    public ReportPlan {
        title = UntrustedText.line(title, MAX_TITLE_LENGTH).strip();
        groups = List.copyOf(groups);
        figures = List.copyOf(figures);
        across = across.filter(Boolean::booleanValue);
    }

    /** In the usual order. */
    public ReportPlan(
            String title,
            String language,
            List<String> groups,
            List<Figure> figures,
            Chart chart,
            Optional<Filter> filter,
            Optional<Boolean> across) {
        this(title, language, groups, figures, chart, filter, across, Optional.empty());
    }

    /** Of all rows, with lines for all groups. */
    public ReportPlan(String title, String language, List<String> groups, List<Figure> figures, Chart chart) {
        this(title, language, groups, figures, chart, Optional.empty(), Optional.empty());
    }

    /**
     * Sorts the groups by a figure.
     *
     * @param figure its index, from 0
     * @param ranks whether each group shows its place
     */
    public record Sorting(int figure, boolean ascending, boolean ranks) {}

    /** The index of the figure that sorts the groups, and is drawn. */
    public int leadingFigure() {
        return sorting.map(Sorting::figure).orElse(0);
    }

    /**
     * Takes the rows that have one of some values, or all others.
     *
     * @param column one of {@link ReportPlan#filtersOf}
     */
    public record Filter(String column, boolean excludes, List<String> values) {
        public static final int MAX_VALUES = 10;
        public static final int MAX_LENGTH = 200;

        public Filter {
            values = List.copyOf(values);
        }

        /** The line below the report's title. */
        public Message inWords(DatasetContract contract) {
            Message title = titleOf(column, contract);
            List<Message> listed = values.stream()
                    .map(value -> value.isEmpty()
                            ? nameOfMissing(column)
                            : Message.text(UntrustedText.line(value, MAX_LENGTH)))
                    .toList();
            return excludes
                    ? Message.of("figures.except").with("column", title).with("values", listed)
                    : Message.of("figures.only").with("column", title).with("values", listed);
        }

        private void check() {
            if (values.isEmpty()
                    || values.size() > MAX_VALUES
                    || values.stream().anyMatch(value -> value.length() > MAX_LENGTH || value.indexOf(0) >= 0)) {
                throw new FormRefusedException(
                        Message.of("figures.bad-filter").with("max", MAX_VALUES).with("length", MAX_LENGTH));
            }
        }
    }

    /** The lines below the title: its filter, and the unit that the files name above their headers. */
    public List<Message> subtitles(DatasetContract contract) {
        return Stream.concat(
                        filter.map(own -> own.inWords(contract)).stream(),
                        contract
                                .reading()
                                .titleUnit()
                                .map(unit -> Message.of("builder.unit").with("unit", unit))
                                .stream())
                .toList();
    }

    /** The same with today's names in a filter of senders. */
    public ReportPlan withSendersOf(DatasetContract contract) {
        UnaryOperator<String> today =
                name -> contract.senders().nameOf(contract.senders().idOf(name));
        Optional<Filter> renamed = filter.map(own -> own.column().equals(SENDER)
                ? new Filter(
                        SENDER, own.excludes(), own.values().stream().map(today).toList())
                : own);
        return new ReportPlan(title, language, groups, figures, chart, renamed, across, sorting);
    }

    /** The plan of the totals below periods across. */
    public ReportPlan ofPeriods() {
        return new ReportPlan(title, language, groups.subList(1, 2), figures, Chart.NONE, filter, Optional.empty());
    }

    /** How it is drawn. */
    public enum Chart {
        COLUMNS,
        LINES,
        NONE
    }

    /** Named as in SQL. */
    public enum Aggregate {
        SUM,
        AVG,
        MIN,
        MAX,
        COUNT
    }

    /** A figure in the language of formulas, with its header. It calls other datasets by their names, which never change. */
    public record Formula(String title, String text) {
        /** Shortens the title. */
        public Formula {
            title = UntrustedText.line(title, MAX_TITLE_LENGTH).strip();
        }
    }

    /**
     * A column of the report. {@code COUNT} counts rows, and has an empty {@code column}.
     *
     * @param formula takes the place of the aggregate and its column
     */
    public record Figure(Aggregate aggregate, String column, Optional<Formula> formula) {
        /** An aggregate of one column. */
        public Figure(Aggregate aggregate, String column) {
            this(aggregate, column, Optional.empty());
        }

        /** A formula with its header. */
        public static Figure of(String title, String formula) {
            return new Figure(Aggregate.SUM, "", Optional.of(new Formula(title, formula)));
        }

        /** Its term in the SQL of both Spark and PostgreSQL, given that of its column. */
        public String sql(UnaryOperator<String> value) {
            return aggregate.name().toLowerCase(Locale.ROOT) + "(" + (column.isEmpty() ? "*" : value.apply(column))
                    + ")";
        }

        /** Its header. */
        public Message title(DatasetContract contract) {
            if (formula.isPresent()) {
                return Message.text(formula.get().title());
            }
            String name = column.isEmpty()
                    ? ""
                    : contract.columns().get(contract.indexOf(column)).titleWithUnit();
            Summaries declared = contract.overview().summaries();
            return switch (aggregate) {
                case SUM -> {
                    if (declared.first().contains(column)) {
                        yield Message.of("totals.first").with("column", name);
                    }
                    if (declared.averaged().contains(column)) {
                        yield Message.of("totals.averaged").with("column", name);
                    }
                    if (declared.yearToDate().contains(column)) {
                        yield Message.of("totals.year-to-date").with("column", name);
                    }
                    yield declared.last().contains(column)
                            ? Message.of("totals.last").with("column", name)
                            : Message.of("builder.sum").with("column", name);
                }
                case AVG ->
                    PriceWeights.of(contract, column).isPresent()
                            ? Message.of("totals.mean").with("column", name)
                            : Message.of("builder.mean").with("column", name);
                case MIN -> Message.of("builder.lowest").with("column", name);
                case MAX -> Message.of("builder.highest").with("column", name);
                case COUNT -> Message.of("builder.count");
            };
        }

        /** How its numbers are written, for {@link java.text.DecimalFormat}. */
        public String pattern(DatasetContract contract) {
            ColumnType type = formula.isPresent() || column.isEmpty()
                    ? new ColumnType.Int64()
                    : contract.columns().get(contract.indexOf(column)).type();
            if (formula.isPresent() || type instanceof ColumnType.Float64) {
                return "#,##0.00##";
            }
            int digits = Math.max(
                    aggregate == Aggregate.AVG ? 2 : 0,
                    type instanceof ColumnType.Decimal decimal ? decimal.scale() : 0);
            return digits == 0 ? "#,##0" : "#,##0." + "0".repeat(digits);
        }
    }

    /** The column that gives the rows of a dataset's reports their date: that of all totals, unless the report names one that SQL adds. */
    public static Optional<String> timeOf(DatasetContract contract) {
        return contract.report()
                .flatMap(report -> report.column("time"))
                .filter(name -> contract.indexOf(name) < 0)
                .or(contract.overview()::time);
    }

    /** What the rows of a dataset can be grouped by. */
    public static List<String> groupsOf(DatasetContract contract) {
        List<String> groups = new ArrayList<>(timeOf(contract).isPresent() ? TIMES : List.of());
        if (!contract.senders().all().isEmpty()) {
            groups.add(SENDER);
        }
        contract.overview().summaries().form().ifPresent(form -> groups.add(LINE));
        readable(contract, OverviewColumns.categories(contract.columns()))
                .filter(name -> !contract.overview().sums().contains(name))
                .forEach(groups::add);
        return groups;
    }

    /** What they can be filtered by. */
    public static List<String> filtersOf(DatasetContract contract) {
        return groupsOf(contract).stream()
                .filter(Predicate.not(TIMES::contains))
                .toList();
    }

    /** What can be calculated of them; the sums of the columns that add up come first. */
    public static List<Figure> figuresOf(DatasetContract contract) {
        List<String> numbers =
                readable(contract, OverviewColumns.numbers(contract.columns())).toList();
        return Stream.of(
                        contract.overview().sums().stream()
                                .filter(numbers::contains)
                                .map(name -> new Figure(Aggregate.SUM, name)),
                        Stream.of(new Figure(Aggregate.COUNT, "")),
                        numbers.stream()
                                .flatMap(name -> Stream.of(Aggregate.AVG, Aggregate.MIN, Aggregate.MAX, Aggregate.SUM)
                                        .map(aggregate -> new Figure(aggregate, name))))
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /** A form calls the date {@code time}, which hides another column of that name. */
    private static Stream<String> readable(DatasetContract contract, List<Column> columns) {
        return columns.stream()
                .map(Column::name)
                .filter(name -> !name.equals("time") || timeOf(contract).isEmpty());
    }

    /** The header of a group. */
    public static Message titleOf(String group, DatasetContract contract) {
        return switch (group) {
            case "_day" -> Message.of("builder.day");
            case "_week" -> Message.of("builder.week");
            case "_month" -> Message.of("builder.month");
            case "_quarter" -> Message.of("builder.quarter");
            case "_year" -> Message.of("builder.year");
            case SENDER -> Message.of("builder.sender");
            case LINE -> Message.of("builder.line");
            default -> Message.text(contract.titleOf(group));
        };
    }

    /** The name of the rows that have no value for a group. */
    public static Message nameOfMissing(String group) {
        return TIMES.contains(group) ? Message.of("totals.undated") : Message.of("totals.empty");
    }

    /** The SQL that sorts the column {@code key<n>} of the n-th group, from 1: times in their order, others by {@code figure1}. */
    public String order(int group) {
        return (TIMES.contains(groups.get(group - 1)) ? "" : "figure1 DESC NULLS LAST, ") + "key" + group
                + " NULLS LAST";
    }

    /**
     * Checks that it names only what a dataset offers. Formulas are checked when they are parsed.
     *
     * @throws FormRefusedException if it does not
     */
    public void check(DatasetContract contract) {
        check(groupsOf(contract)::contains, figuresOf(contract)::contains);
    }

    private void check(Predicate<String> isGroup, Predicate<Figure> isFigure) {
        if (groups.isEmpty()
                || groups.size() > 2
                || figures.isEmpty()
                || figures.size() > MAX_FIGURES
                || !language.matches("en|ru")) {
            throw new FormRefusedException(Message.of("builder.incomplete").with("max", MAX_FIGURES));
        }
        if (across.isPresent()
                && (groups.size() < 2 || TIMES.contains(groups.get(0)) || !TIMES.contains(groups.get(1)))) {
            throw new FormRefusedException(Message.of("figures.bad-across"));
        }
        if (leadingFigure() < 0 || leadingFigure() >= figures.size()) {
            throw new FormRefusedException(Message.of("builder.bad-sorting"));
        }
        filter.ifPresent(Filter::check);
        List<String> unknown = Stream.concat(
                        Stream.concat(
                                groups.stream().filter(isGroup.negate()),
                                filter
                                        .map(Filter::column)
                                        .filter(isGroup.negate().or(TIMES::contains))
                                        .stream()),
                        figures.stream()
                                .filter(figure -> figure.formula().isEmpty())
                                .filter(isFigure.negate())
                                .map(Figure::column))
                .toList();
        if (!unknown.isEmpty()) {
            throw new FormRefusedException(Message.of("builder.unknown-columns").with("columns", unknown));
        }
    }

    /** As {@link #check}, for a plan that was saved under another contract: its columns need only exist. */
    public void checkSaved(DatasetContract contract) {
        check(
                group -> group.equals(SENDER)
                        || TIMES.contains(group)
                        || contract.indexOf(group) >= 0
                        || groupsOf(contract).contains(group),
                figure -> figuresOf(contract).contains(figure) || contract.indexOf(figure.column()) >= 0);
    }
}
