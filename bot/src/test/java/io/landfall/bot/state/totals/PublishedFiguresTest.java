package io.landfall.bot.state.totals;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.Days;
import io.landfall.servers.RandomFigures;
import io.landfall.totals.figure.DatasetRows;
import io.landfall.totals.figure.Figure;
import io.landfall.totals.figure.FigureSource;
import io.landfall.totals.figure.FigureTable;
import io.landfall.totals.jdbc.Queries;
import io.landfall.totals.plan.PlanFigures;
import io.landfall.totals.plan.PlanTable;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PublishedFiguresTest extends StoredDatasets {
    private static final Days MARCH = new Days(LocalDate.of(2026, 3, 1), LocalDate.of(2026, 3, 31));
    private static final String SENDERS = "{property: landfall.senders, value: [{name: North}, {name: South}]}";

    @ParameterizedTest
    @EnumSource
    void randomFiguresHaveTheValuesThatTheReportHas(RandomFigures.Rule rule) throws SQLException {
        assertThat(stored(rule).check(contracts.get(0), this::source)).isGreaterThan(1_000);
    }

    /** With the groups of files and days, nothing is merged. */
    @ParameterizedTest
    @EnumSource(names = {"BALANCES", "FORM", "SNAPSHOTS"})
    void sendersThatAreReadOneByOneGiveTheSameValues(RandomFigures.Rule rule) throws SQLException {
        stored(rule);
        store("stock", "West", "VALUES (TIMESTAMPTZ '2026-02-10 12:00+03', 'Tea', 7, 0.5), (NULL, 'jam', 100, NULL)");
        sql("INSERT INTO landfall._versions (_file, as_of, complete) VALUES (%s, '2026-02-10', true)".formatted(files));
        List<Figure> figures = Stream.of("SUM", "AVERAGE", "MIN", "MAX", "COUNT")
                .flatMap(function -> Stream.of("([quantity])", "([price])", "([price]; [item] = \"tea\")")
                        .map(function::concat))
                .map(formula -> Figure.parse(formula, contracts.get(0), List.of()))
                .toList();
        FigureTable whole = source(Days.ALL).read(figures, List.of("_file", "_day", "item"));
        FigureSource oneByOne = withRoomFor(
                cells -> cells.stream()
                                .map(cell -> ((List<?>) cell).get(0))
                                .distinct()
                                .count()
                        < 2,
                Days.ALL);

        for (String names :
                List.of("item _month", "item _week _month", "item _week", "item _year _quarter", "item _sender")) {
            List<String> groups = List.of(names.split(" ", -1));
            FigureTable table = oneByOne.read(figures, groups);
            for (int count = 0; count <= groups.size(); count++) {
                assertThat(table.by(groups.subList(0, count))).isEqualTo(whole.by(groups.subList(0, count)));
            }
        }
    }

    private RandomFigures stored(RandomFigures.Rule rule) throws SQLException {
        RandomFigures random = new RandomFigures(rule);
        table("stock", "booked timestamptz, item text, quantity int8, price float8", random.contract());
        for (RandomFigures.File file : random.files()) {
            store("stock", file.sender(), file.query());
            sql("INSERT INTO landfall._versions (_file, as_of, complete) VALUES (%s, '%s', true)"
                    .formatted(files, file.date()));
        }

        return random;
    }

    @Test
    void placeholdersAreNoReadingsOfARecordingButAmountsOfATable() throws SQLException {
        dataset(
                "rig",
                "t float8, a float8, b int8",
                "{property: landfall.report, value: {form: recording-summary, columns: {time: t}}}",
                "{property: landfall.preprocess, value: [{step: scale, column: a, factor: 0.1}]}");
        dataset("cash", "amount int8");
        store("rig", "", "VALUES (0, 2, 7), (1, -999.9, 5), (2, 4, -9999)");
        store("cash", "", "VALUES (-9999), (1)");

        assertThat(read(
                                Days.ALL,
                                List.of(),
                                "AVERAGE([a])",
                                "MIN([b])",
                                "MIN([a] + [b])",
                                "MAX([a]; [b] < 9)",
                                "MIN([cash]![amount])")
                        .total())
                .extracting(value -> value.number().orElseThrow().doubleValue())
                .containsExactly(3.0, 5.0, 9.0, 2.0, -9999.0);
        assertThat(lines(Days.ALL, "_file", "SUM([a] + [b])")).containsExactly("f1-g1|partly-empty");
    }

    @Test
    void aFormHasTotalsByLineAndRatiosOfTotals() throws SQLException {
        budget();

        assertThat(lines(
                        Days.ALL,
                        "_line",
                        "SUM([fact])",
                        "SUM([fact]) / SUM([fact]; \"sales\")",
                        "SUM([fact]; \"South\")"))
                .containsExactly("Sales, 10|200|1|100", "Other, 20|50|0.25|5", "Share, 30|25.00|0.125|5.00");
        assertThat(lines(MARCH, "_sender", "SUM([fact])", "SUM([fact]; \"30\")", "SUM([fact]; [code] = 30)"))
                .containsExactly("North|several-lines|25.00|25.00", "South|several-lines|5.00|5.00");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMeanIsDividedByThePeriodsOfAllSenders(boolean isOfColumn) throws SQLException {
        dataset(
                "pay",
                "month date, label text, staff int8, fund int8, wage float8",
                SENDERS,
                "{property: landfall.overview, value: {%s}}"
                        .formatted(isOfColumn ? "sums: [fund], averaged: [staff]" : "sums: [fund, staff]"),
                "{property: landfall.fixedForm, value: {by: [label], lines: [Workers, Trainees], averaged: [%s],"
                                .formatted(isOfColumn ? "" : "Trainees")
                        + " formulas: ['[wage] = ROUND([fund] / [staff], 2)']}}");
        String form = "VALUES (DATE '%s', '%s', %s, %s, 1)";
        store("pay", "North", form.formatted("2026-01-31", "Workers", 10, 1000));
        store("pay", "North", form.formatted("2026-02-28", "Workers", 24, 2400));
        store("pay", "South", form.formatted("2026-03-31", "Workers", 6, 1400));
        store("pay", "South", form.formatted("2026-03-15", "Trainees", 3, 90));

        assertThat(lines(Days.ALL, "_line", "SUM([staff])", "SUM([wage])", "SUM([fund]) / SUM([staff])"))
                .containsExactly(
                        isOfColumn ? "Workers|13.33|120.00|120" : "Workers|40|120.00|120", "Trainees|1|30.00|30");
        assertThat(lines(Days.ALL, "_sender", "SUM([staff]; \"Trainees\")"))
                .containsExactly("North|no-values", "South|1");
    }

    @Test
    void aYearsPlanWithSendersAcrossIsWholeInEachOfItsMonths() throws SQLException {
        budget();
        dataset(
                "plan",
                "year date, name text, code text, north int8, south int8, total int8, before int8",
                "{property: landfall.overview, value: {sums: [north, south, total, before]}}",
                "{property: landfall.fixedForm, value: {by: [name, code], months: 12, lines: ['All sales, 010', 'Other, 25']}}");
        store(
                "plan",
                "",
                "VALUES (DATE '2026-12-31', 'All sales', '010', 700, 300, 1000, 900), ('2026-12-31', 'Other', '25', 1, 2, 3, 4)");
        store("plan", "", "VALUES (DATE '2027-12-31', 'All sales', '010', 7000, 3000, 10000, 1000)");
        String sales = "SUM([plan]![total]; \"10\")";

        assertThat(lines(MARCH, "_line", "SUM([plan]![total])"))
                .containsExactly("Sales, 10|1000", "Other, 20|no-values", "Share, 30|no-values");
        assertThat(lines(Days.ALL, "_month", sales)).containsExactly("2026-02-01|1000", "2026-03-01|1000");
        assertThat(lines(Days.ALL, "_sender", sales, "SUM([plan]![before]; \"10\")"))
                .containsExactly("North|700|unmatched", "South|300|unmatched");
        assertThat(lines(MARCH, "_file", sales)).containsExactly("f2-g1|700", "f3-g1|300");
        FigureTable table = read(MARCH, List.of("_line", "_sender"), "SUM([fact]) / SUM([plan]![total])");
        assertThat(table.where("_line", "Sales, 10"::equals).total()).containsExactly(Value.of(new BigDecimal("0.16")));
    }

    @Test
    void aDatedDatasetIsCutToThePeriod() throws SQLException {
        budget();
        dataset("trips", "day date, km int8", SENDERS);
        dataset("unsent", "km int8");
        sql("DELETE FROM landfall.tables WHERE name = 'unsent'");
        store("trips", "North", "VALUES (DATE '2026-02-01', 1), ('2026-03-31', 20), ('2026-04-01', 300)");

        assertThat(lines(MARCH, "_sender", "SUM([trips]![km])")).containsExactly("North|20", "South|no-values");
        assertThat(lines(Days.ALL, "_year", "SUM([trips]![km])", "SUM([unsent]![km])"))
                .containsExactly("2026-01-01|21|no-values");
        assertThat(lines(MARCH, "_line", "SUM([trips]![km])")).contains("Sales, 10|unmatched");

        sql("UPDATE landfall.files SET status = 'unpublished' WHERE dataset = 'trips'");
        assertThat(lines(MARCH, "_sender", "SUM([trips]![km])")).contains("North|not-published");
    }

    @Test
    void formsAreComparedWithTheirOwnMonths() throws SQLException {
        budget();
        dataset("trips", "day date, km int8");
        store("trips", "", "VALUES (DATE '2026-02-01', 1), ('2026-03-10', 20), ('2026-04-01', 300)");
        Days cut = new Days(LocalDate.of(2026, 2, 15), LocalDate.of(2026, 3, 15));
        Days year = new Days(LocalDate.of(2026, 1, 1), LocalDate.of(2026, 12, 31));

        assertThat(lines(cut, "_year", "SUM([fact]; \"10\")", "SUM([trips]![km])"))
                .containsExactly("2026-01-01|40|1");
        assertThat(lines(year, "_year", "SUM([trips]![km])")).containsExactly("2026-01-01|21");
    }

    @Test
    void aFinancialYearEndsWithItsDate() throws SQLException {
        budget();
        dataset(
                "plan",
                "year date, code text, total int8",
                "{property: landfall.fixedForm, value: {by: [code], months: 12}}");
        store("plan", "", "VALUES (DATE '2026-02-28', '10', 1), ('2027-02-28', '10', 20)");

        assertThat(lines(Days.ALL, "_month", "SUM([plan]![total])")).containsExactly("2026-02-01|1", "2026-03-01|20");
    }

    @Test
    void noFormulaReplacesARefusedTotal() throws SQLException {
        budget();

        assertThat(lines(
                        MARCH,
                        "_month",
                        "IFERROR(1 / 0 + SUM([fact]); 0)",
                        "IF(ISBLANK(SUM([fact])); 0; 1)",
                        "IFERROR([rate]; 7)"))
                .containsExactly("2026-03-01|several-lines|several-lines|7");
    }

    @Test
    void spellingsOfALineAreOneAmongHundreds() throws SQLException {
        dataset(
                "books",
                "day date, line text, n int8",
                "{property: landfall.fixedForm, value: {by: [line], last: [Cash]}}");
        store("books", "", "SELECT DATE '2026-01-31', 'Line ' || n, n FROM generate_series(1, 199) n");
        store("books", "", "VALUES (DATE '2026-01-31', 'Cash', 10), ('2026-02-28', 'CASH', 20)");

        assertThat(lines(Days.ALL, "_line", "SUM([n])")).hasSize(200).contains("CASH|20");
    }

    @Test
    void spellingsOfAUnitAreOneAndUnitsAreNeverAdded() throws SQLException {
        dataset("goods", "unit text, n int8", "{property: landfall.overview, value: {sums: [n], per: {n: [unit]}}}");
        store("goods", "", "VALUES ('kg', 1), ('Kg.', 20), ('pcs', 300)");

        assertThat(lines(Days.ALL, "_unit", "SUM([n])", "COUNT()")).containsExactly("Kg.|21|2", "pcs|300|1");
        assertThat(lines(Days.ALL, "_file", "MAX([n])", "COUNT()")).containsExactly("f1-g1|several-units|3");
    }

    @Test
    void aRunHasPhasesParametersAndNamedFigures() throws SQLException {
        dataset(
                "rig",
                "t float8, step text, bar float8",
                "{property: landfall.report, value: {form: recording-summary, columns: {time: t, phase: step}}}",
                "{property: landfall.figures, value: [{name: Drop, formula: 'FIRST([bar]; \"hold\") - LAST([bar]; \"hold\")'}]}");
        store(
                "rig",
                "",
                "VALUES (0, 'fill', 9.0), (1, 'hold', 8.3), (2, 'hold', 8.1), (3, 'hold', NULL), (4, 'vent', 'NaN')");
        store("rig", "", "VALUES (0, 'fill', 4)");
        sql(
                "INSERT INTO landfall.parameters VALUES (1, 'title.serial', '0042'), (1, 'title.mass', '2 kg'), (1, 'title.date', '2026-03-05'), (2, 'title.mass', '2 t')");

        assertThat(lines(
                        Days.ALL,
                        "_file",
                        "[drop]",
                        "[serial]",
                        "MAX([bar]) / [mass, kg]",
                        "[mass] * 2",
                        "LAST([step])"))
                .containsExactly(
                        "f1-g1|0.2|0042|4.5|no-number|vent",
                        "f2-g1|no-values|unknown-name|parameter-unit|no-number|fill");
        assertThat(lines(Days.ALL, "_sender", "[mass]", "LAST([bar])"))
                .containsExactly("|several-values|several-values");
        assertThat(lines(MARCH, "_file", "[serial]")).containsExactly("f1-g1|0042");
    }

    @ParameterizedTest
    @CsvSource({
        "тыс. евро,5",
        "€'000,5",
        "tonnes,5",
        "kEUR,5",
        "в тысячах долларов,other-unit",
        "EUR,other-unit",
        "million EUR,other-unit",
        "thousand USD,other-unit"
    })
    void anotherDatasetNeedsTheSameScaleAndCurrency(String unit, String expected) throws SQLException {
        dataset("sales", "n int8", "{property: landfall.titleUnit, value: thousand EUR}");
        dataset("plan", "n int8", "{property: landfall.titleUnit, value: " + unit + "}");
        store("sales", "", "VALUES (1)");
        store("plan", "", "VALUES (5)");

        assertThat(lines(Days.ALL, "_file", "SUM([plan]![n])", "COUNT([plan]![n])"))
                .containsExactly("f1-g1|" + expected + "|1");
    }

    @Test
    void anotherDatasetNeedsTheUnitOfTheColumnsThatTheFigureReads() throws SQLException {
        dataset("sales", "in_eur int8, in_usd int8");
        dataset("plan", "n int8", "{property: landfall.titleUnit, value: USD}");
        dataset(
                "costs",
                "currency text, n int8",
                "{property: landfall.overview, value: {sums: [n], per: {n: [currency]}}}");
        store("sales", "", "VALUES (10, 20)");
        store("plan", "", "VALUES (5)");
        store("costs", "", "VALUES ('EUR', 3)");

        assertThat(lines(
                        Days.ALL,
                        "_file",
                        "SUM([in_usd]) - SUM([plan]![n])",
                        "SUM([in_eur]) - SUM([plan]![n])",
                        "SUM([in_eur]) - SUM([costs]![n])",
                        "SUM([plan]![n]) - SUM([costs]![n])"))
                .containsExactly("f1-g1|15|other-unit|7|other-unit");
    }

    @Test
    void aYearToDateAddsTheLastValuesOfItsYears() throws SQLException {
        dataset("costs", "day date, n int8", "{property: landfall.overview, value: {yearToDate: [n]}}");
        store(
                "costs",
                "",
                "VALUES (DATE '2025-06-30', 400), ('2025-12-31', 1000), ('2026-03-31', 7), ('2026-06-30', 20), (NULL, 5)");

        assertThat(lines(Days.ALL, "_file", "SUM([n])", "SUM([n] * 2)")).containsExactly("f1-g1|1020|2040");
    }

    @Test
    void thePlanOfTheLaterYearNeverStandsForTwoYears() throws SQLException {
        dataset("sales", "day date, item text");
        dataset(
                "plan",
                "year date, code text, kept int8, added int8",
                "{property: landfall.overview, value: {sums: [added], last: [kept]}}",
                "{property: landfall.fixedForm, value: {by: [code], months: 12}}");
        store("sales", "", "VALUES (DATE '2026-12-05', 'tea'), ('2027-01-05', 'tea')");
        store("plan", "", "VALUES (DATE '2026-12-31', '10', 1, 1)");
        store("plan", "", "VALUES (DATE '2027-12-31', '10', 20, 20)");

        assertThat(lines(Days.ALL, "_file", "SUM([plan]![kept])", "SUM([plan]![added])"))
                .containsExactly("f1-g1|several-years|21");
        assertThat(lines(Days.ALL, "_year", "SUM([plan]![kept])")).containsExactly("2026-01-01|1", "2027-01-01|20");
    }

    @ParameterizedTest
    @CsvSource({"additions,sums,210,3", "additions,last,39,6", "snapshots,sums,39,6"})
    void moreFilesMakeNoMoreCells(String series, String summary, int total, int cells) throws SQLException {
        dataset(
                "sales",
                "day date, item text, n int8",
                SENDERS,
                "{property: landfall.series, value: " + series + "}",
                "{property: landfall.overview, value: {" + summary + ": [n]}}");
        for (int day = 1; day <= 20; day++) {
            store(
                    "sales",
                    day % 2 == 0 ? "North" : "South",
                    "SELECT DATE '2026-03-%1$s', unnest('{jam,oil,tea}'::text[]), %1$s".formatted(day));
            sql("INSERT INTO landfall._versions (_file, as_of, complete) VALUES (%1$s, '2026-03-%1$s', true)"
                    .formatted(day));
        }
        List<Figure> sum = List.of(Figure.parse("SUM([n])", contracts.get(0), List.of()));

        assertThat(withRoomFor(found -> found.size() <= cells, MARCH)
                        .read(sum, List.of("item"))
                        .by(List.of("item")))
                .hasSize(3)
                .allMatch(line -> line.values().equals(List.of(Value.of(new BigDecimal(total)))));
    }

    /** Each of 30 shops has the orders 1 to 100, on the day of its number. An order's amount is its number, and even ones are tea. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            item;    ref;     false; 7-1 8-3 9-2; jam 4, tea 2
            item;    ref;     true;  7-1 8-3 9-2; tea 76498, jam 74996
            ref;     ref;     false; 7-1 it's;    7-1 1
            item;    item;    true;  jam;         tea 76500
            ref;     note;    false; ёж's;        7-99 99
            item;    _sender; false; S1 S2;       tea 5100, jam 5000
            item;    _sender; true;  S1 S2;       tea 71400, jam 70000
            item;    _sender; true;  S31;         tea 76500, jam 75000
            """)
    void aFilterMakesFewCellsOfManyValues(String group, String column, boolean excludes, String values, String lines)
            throws SQLException {
        dataset(
                "sales",
                "day date, item text, ref text, note text, n int8",
                "{property: landfall.overview, value: {sums: [n]}}");
        for (int shop = 1; shop <= 30; shop++) {
            store("sales", "S" + shop, """
                    SELECT DATE '2026-03-%1$s', ('{tea,jam}'::text[])[1 + mod(n, 2)], '%1$s-' || n,
                           CASE WHEN %1$s = 7 AND n = 99 THEN 'ёж''s' END, n FROM generate_series(1, 100) n""".formatted(shop));
        }
        ReportPlan.Filter filter = new ReportPlan.Filter(column, excludes, List.of(values.split(" ", -1)));

        assertThat(built(List.of(group), Optional.of(filter), 5)).isEqualTo(lines);
    }

    /** All 20 shops have 1 of jam and of tea on 1 March. On the next day, 15 of them have 10 of tea and no jam. */
    @ParameterizedTest
    @CsvSource({"additions,last", "snapshots,sums"})
    void addsTheLastValuesOfMoreSendersThanFitIntoTheHeap(String series, String summary) throws SQLException {
        dataset(
                "stock",
                "day date, item text, n int8",
                "{property: landfall.series, value: " + series + "}",
                "{property: landfall.overview, value: {" + summary + ": [n]}}");
        for (int i = 0; i < 35; i++) {
            String day = i < 20 ? "DATE '2026-03-01'" : "DATE '2026-03-02'";
            String stock = i < 20 ? "unnest('{jam,tea}'::text[]), 1" : "'tea', 10";
            store("stock", "S" + i % 20, "SELECT " + day + ", " + stock);
            sql("INSERT INTO landfall._versions (_file, as_of, complete) VALUES (%s, %s, true)".formatted(files, day));
        }

        assertThat(built(List.of("item"), Optional.empty(), 20)).isEqualTo("tea 155, jam 5");
        assertThat(built(List.of("item", "_day"), Optional.empty(), 35)).isEqualTo("tea 155, jam 5");
        assertThat(built(List.of("_day", "item"), Optional.empty(), 35)).isEqualTo("2026-03-01 40, 2026-03-02 150");
        assertThat(built(List.of("item"), Optional.of(new ReportPlan.Filter("item", false, List.of("jam"))), 20))
                .isEqualTo("jam 5");
        assertThat(built(List.of("item"), Optional.of(new ReportPlan.Filter("_sender", true, List.of("S0"))), 20))
                .isEqualTo("tea 145, jam 5");
    }

    /** The groups of a built report with the total of {@code n}. */
    private String built(List<String> groups, Optional<ReportPlan.Filter> filter, int cells) {
        DatasetContract contract = contracts.get(0);
        List<ReportPlan.Figure> sum = List.of(new ReportPlan.Figure(ReportPlan.Aggregate.SUM, "n"));
        ReportPlan plan = new ReportPlan("Totals", "en", groups, sum, ReportPlan.Chart.NONE, filter, Optional.empty());
        return PlanTable.of(
                        plan,
                        contract,
                        PlanFigures.of(plan, contract, List.of()),
                        withRoomFor(found -> found.size() <= cells, MARCH))
                .groups()
                .stream()
                .map(row -> row.key() + " " + shown(row.values().get(0)))
                .collect(Collectors.joining(", "));
    }

    /** A result that does not fit seems too large for any heap. */
    private FigureSource withRoomFor(Predicate<List<?>> fits, Days days) {
        DatasetRows rows = PublishedRows.of(new Queries(connection), contracts.get(0), Optional.empty());
        DatasetRows limited = (DatasetRows) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DatasetRows.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(rows, arguments);
                    return result instanceof List<?> selected && !fits.test(selected)
                            ? Collections.nCopies(Integer.MAX_VALUE, selected.get(0))
                            : result;
                });
        return (figures, groups, filter) -> FigureTable.read(figures, groups, filter, limited, days, any -> rows);
    }

    @Test
    void aSumOfDifferencesLosesNoRow() throws SQLException {
        dataset("sales", "item text, fact int8, plan int8");
        store("sales", "", "VALUES ('jam', 5, 3), ('jam', NULL, NULL), ('tea', 5, 3), ('tea', 7, NULL)");

        assertThat(lines(Days.ALL, "item", "SUM([fact] - [plan])", "SUM([fact] * [plan])"))
                .containsExactly("jam|2|15", "tea|partly-empty|15");
    }

    @ParameterizedTest
    @CsvSource({
        "2024-2025,2026,20",
        "2025-2026,2027,undated",
        "2026-02,2027,undated",
        "февраль,март,undated",
        "p1,p2,undated",
        "east,west,21"
    })
    void undatedFilesCountOnlyIfTheirPeriodIsClear(String one, String other, String expected) throws SQLException {
        budget();
        dataset("plan", "n int8");
        store("plan", "", "VALUES (1)", one);
        store("plan", "", "VALUES (20)", other);

        assertThat(lines(MARCH, "_month", "SUM([plan]![n])")).containsExactly("2026-03-01|" + expected);
    }

    private void budget() throws SQLException {
        dataset(
                "budget",
                "month date, label text, code text, fact int8",
                SENDERS,
                "{property: landfall.overview, value: {sums: [fact]}}",
                "{property: landfall.fixedForm, value: {by: [label, code], lines: ['Sales, 10', 'Other, 20', 'Share, 30'],"
                        + " unsummed: ['Share, 30'], formulas: ['[30] = [20] / [10] * 100']}}");
        String form =
                "SELECT DATE '%s', * FROM (VALUES ('Sales', '10', %s), ('OTHER', '20', %s), ('Share', '30', %s)) v";
        store("budget", "North", form.formatted("2026-02-28", 40, 30, 75));
        store("budget", "North", form.formatted("2026-03-31", 60, 15, 25));
        store("budget", "South", form.formatted("2026-03-31", 100, 5, 5));
    }
}
