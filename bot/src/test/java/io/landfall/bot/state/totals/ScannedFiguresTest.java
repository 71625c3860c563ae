package io.landfall.bot.state.totals;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.Days;
import io.landfall.servers.RandomRuns;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The figures that depend on the order of rows, or on other figures. */
class ScannedFiguresTest extends StoredDatasets {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void randomFiguresOfRunsHaveTheValuesOfColumnsAndMarks(int seed) throws SQLException {
        assertThat(check(new RandomRuns(seed), 40)).isGreaterThan(150);
    }

    @Tag("long")
    @RepeatedTest(30)
    void manyRandomFiguresOfRunsHaveThem(RepetitionInfo repetition) throws SQLException {
        assertThat(check(new RandomRuns(RandomRuns.SEED + repetition.getCurrentRepetition()), 40))
                .isGreaterThan(150);
    }

    private int check(RandomRuns random, int formulas) throws SQLException {
        table("rig", random.sqlColumns(), random.contract());
        for (RandomRuns.Run run : random.runs()) {
            store("rig", "", run.query());
            sql("INSERT INTO landfall.parameters VALUES (%s, 'plan.mass', '%s')".formatted(files, run.mass()));
        }
        return random.check(contracts.get(0), source(Days.ALL), formulas);
    }

    @Test
    void anExtremeHasItsRunAndTimeAndATimeThatGoesBackHasNoDuration() throws SQLException {
        dataset(
                "rig",
                "t timestamp, a float8",
                "{property: landfall.report, value: {form: recording-summary, columns: {time: t}}}");
        store("rig", "", "VALUES (TIMESTAMP '2026-05-02 10:00:05', 9), ('2026-05-02 10:00:00', 1)", "later");
        store("rig", "", "VALUES (TIMESTAMP '2026-05-01 10:00:00', 2), ('2026-05-01 10:00:01.5', 9)", "earlier");

        assertThat(read(Days.ALL, List.of(), "FIRST(FILE(); [a] = MAX([a]))", "FIRST([t]; [a] = MAX([a]))")
                        .total())
                .extracting(value -> Value.inWords(value, "ru"))
                .containsExactly("earlier.csv", "01.05.2026 10:00:01,5");
        assertThat(lines(Days.ALL, "_file", "DURATION([a] > 0)", "DURATION([a] > [absent])"))
                .containsExactly("f1-g1|time-goes-back|unknown-name", "f2-g1|1.5|unknown-name");
    }

    @Test
    void firstAndLastWithConditionsGoByTheTimeOfARunWhoseClockGoesBack() throws SQLException {
        dataset(
                "rig",
                "t float8, mode text, a float8, slow float8",
                "{property: landfall.report, value: {form: recording-summary, columns: {time: t, phase: mode}}}");
        store(
                "rig",
                "",
                "VALUES (10, 'load', 5, 70), (11, 'load', 6, NULL), (0, 'load', 7, NULL), (1, 'load', 9, NULL),"
                        + " (NULL, 'load', 8, NULL)");

        assertThat(lines(
                        Days.ALL,
                        "_file",
                        "FIRST([a]; [a] > 0)",
                        "LAST([a]; [a] > 0)",
                        "FIRST([a]; \"load\")",
                        "FIRST(SECONDS(); [a] > 5)",
                        "FIRST([slow]; [a] = 6)",
                        "FIRST([slow]; [a] = MAX([a]))",
                        "FIRST([a])"))
                .containsExactly("f1-g1|7|6|7|0|70|no-values|5");
    }

    @Test
    void aTableHasMediansAndAggregatesInConditionsButMixesNoUnits() throws SQLException {
        dataset(
                "sales",
                "day date, unit text, n int8",
                "{property: landfall.overview, value: {sums: [n], per: {n: [unit]}}}");
        store(
                "sales",
                "",
                "VALUES (DATE '2026-03-01', 'kg', 1), ('2026-03-02', 'kg', 2), ('2026-03-03', 'kg', 9),"
                        + " ('2026-04-01', 'kg', 4), ('2026-04-02', 'm', 6)");

        assertThat(lines(
                        Days.ALL,
                        "_month",
                        "MEDIAN([n])",
                        "SUM([n]; [n] < AVERAGE([n]))",
                        "MEDIAN([n]; [unit] = \"m\")"))
                .containsExactly("2026-03-01|2|3|no-values", "2026-04-01|several-units|several-units|6");
    }
}
