package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.combine.generated.Score.Outcome;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScoreTest {
    private static final String TABLE = """
            Any name,Text,Day,_file,_line
            -12.5,"a, ""b""\",2026-03-01,a.csv,2
            ,c,2026-03-02,a.csv,4
            """;
    private static final String TOTAL = "-12.5,Total,,a.csv,5\n";
    private static final String SURE = "{\"complete\": true}";
    private static final String ASKED = "{\"complete\": true, \"questions\": [\"Which?\"]}";

    private static Score score(String json, String table) throws IOException {
        Map<Integer, Map<Field, Cell>> rows = Map.of(
                2, Map.of(Field.DATE, day(1), Field.AMOUNT, new Cell.Figure(new BigDecimal("-12.50"))),
                4, Map.of(Field.DATE, day(2), Field.AMOUNT, Cell.empty()));
        return Score.of(new TreeMap<>(rows), Reading.of(new ObjectMapper().readTree(json), table));
    }

    private static Cell day(int day) {
        return new Cell.Day(LocalDate.of(2026, 3, day));
    }

    @Test
    void theTrueRowsAreRightUnderAnyHeadersAndDespiteADoubt() throws IOException {
        assertThat(score(SURE, TABLE)).isEqualTo(new Score(List.of(), List.of()));
        assertThat(score(ASKED, TABLE).outcome()).isEqualTo(Outcome.RIGHT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ASKED,
                "{\"complete\": false}",
                "{\"complete\": true, \"warnings\": [\"Odd\"]}",
                "{\"complete\": true, \"rejected\": 1}"
            })
    void aStoredTotalIsFlaggedByADoubt(String json) throws IOException {
        assertThat(score(json, TABLE + TOTAL).outcome()).isEqualTo(Outcome.FLAGGED);
    }

    @Test
    void aNoteIsNoDoubt() throws IOException {
        Score score = score("{\"complete\": true, \"notes\": [\"Read so\"]}", TABLE + TOTAL);

        assertThat(score.outcome()).isEqualTo(Outcome.SILENT);
        assertThat(score.faults()).containsExactly("extra lines [5]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -12.5      | 12.5       | no column has the values of AMOUNT
            ,c,        | 0,c,       | no column has the values of AMOUNT
            2026-03-02 | 2026-02-03 | no column has the values of DATE
            a.csv,4    | a.csv,3    | missing lines [4]
            a.csv,4    | a.csv,2    | extra lines [2]
            """)
    void anotherValueOrLineIsSilentlyWrong(String right, String wrong, String fault) throws IOException {
        Score score = score(SURE, TABLE.replace(right, wrong));

        assertThat(score.outcome()).isEqualTo(Outcome.SILENT);
        assertThat(score.faults()).contains(fault);
    }

    @Test
    void rowsInAFurtherTableAreWrong() throws IOException {
        assertThat(score("{\"complete\": true, \"furtherTables\": [{\"rows\": 2}]}", TABLE)
                        .outcome())
                .isEqualTo(Outcome.SILENT);
    }

    @Test
    void onlyCleanFilesCountAsFalseAlarms() throws IOException {
        Rates rates = new Rates(List.of(
                new Trial(1, Set.of(Habit.TITLE), true, score(SURE, TABLE)),
                new Trial(2, Set.of(Habit.TITLE), true, score(ASKED, TABLE)),
                new Trial(3, Set.of(Habit.UNITS_ROW), false, score(ASKED, TABLE)),
                new Trial(4, Set.of(Habit.UNITS_ROW), false, score(ASKED, TABLE + TOTAL)),
                new Trial(5, Set.of(Habit.UNITS_ROW, Habit.TITLE), false, score(SURE, TABLE + TOTAL))));

        assertThat(rates.rightPercent()).isEqualTo(60);
        assertThat(rates.silent()).isEqualTo(1);
        assertThat(rates.cleanDoubtedPercent()).isEqualTo(50);
        assertThat(rates.trials())
                .filteredOn(Trial::failed)
                .extracting(Trial::seed)
                .containsExactly(2L, 4L, 5L);
        assertThat(rates.byHabit()).containsIgnoringWhitespaces("UNITS_ROW 3 67 % 1 TITLE 3 33 % 1");
    }
}
