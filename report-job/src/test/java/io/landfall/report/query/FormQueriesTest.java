package io.landfall.report.query;

import static io.landfall.report.spark.TestSpark.SPARK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFolder;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs queries over a dataset without files. */
class FormQueriesTest {

    @TempDir
    private Path forms;

    @BeforeEach
    void declareAForm() throws IOException {
        write("form.yaml", "options:\n  limit: {type: number, standard: 5}\n");
    }

    @Test
    void queriesReadOneAnotherAndTheOptions() throws IOException {
        write("numbers.sql", "SELECT id, id * :limit AS times FROM range(3) -- three");
        write("sums.sql", "SELECT sum(times) AS total, count(*) AS number FROM numbers");

        ResultTable sums = queries(Map.of("limit", "1.5")).result("sums");
        assertThat(sums.columns()).containsExactly("total", "number");
        assertThat((BigDecimal) sums.value(0, "total")).isEqualByComparingTo("4.5");
        assertThat(((BigDecimal) queries(Map.of()).result("sums").value(0, "total")))
                .isEqualByComparingTo("15");
    }

    @Test
    void aMistakeIsNamedWithItsFileAndLine() throws IOException {
        write("broken.sql", "SELECT id,\n       idd\nFROM range(3)");
        write("torn.sql", "SELECT id\nFROM range(3");
        write("lost.sql", "SELECT *\nFROM elsewhere");

        assertRefused("broken", "letter/broken.sql:2: ", "`idd`");
        assertRefused("torn", "letter/torn.sql:", "yntax error");
        assertRefused(
                "lost",
                "the form letter has no query elsewhere.sql",
                "there are broken, lost, torn, rows, snapshots, readings");
    }

    @Test
    void onlyQueriesAreAccepted() throws IOException {
        write("evil.sql", "DROP TABLE rows");
        write("created.sql", "CREATE TABLE x AS SELECT 1");

        assertRefused("evil", "letter/evil.sql", "yntax error");
        assertRefused("created", "letter/created.sql", "yntax error");
    }

    @Test
    void queriesThatNeedEachOtherAreRefused() throws IOException {
        write("hen.sql", "SELECT * FROM egg");
        write("egg.sql", "SELECT * FROM hen");

        assertRefused("hen", "queries of the form letter need each other: hen, egg");
    }

    @Test
    void tooManyRowsForADocumentAreRefused() throws IOException {
        write("many.sql", "SELECT * FROM range(20001)");
        write("few.sql", "SELECT count(*) AS number FROM many");

        assertRefused("many", "many has more than 20000 rows");
        assertThat(queries(Map.of()).result("few").value(0, "number")).isEqualTo(20_001L);
    }

    @Test
    void countsValuesInAboutTwentyRoundSteps() throws IOException {
        write("form.yaml", "title: a\ncharts:\n  spread: {kind: distribution, data: values, y: [v]}\n");
        write("values.sql", "SELECT id / 10 AS v FROM range(5, 105) UNION ALL SELECT NULL");
        ResultTable steps = queries(Map.of()).result(Results.CHART + "spread");

        Map<String, Object> counts = new TreeMap<>();
        for (int row = 0; row < steps.rows().size(); row++) {
            counts.put(String.valueOf(steps.value(row, "x")), steps.value(row, "y"));
        }
        assertThat(counts).hasSize(20).containsEntry("0.5", 5L).containsEntry("10.0", 5L);
        assertThat(counts.values()).containsOnly(5L);
    }

    @Test
    void drawsAPeakThatHasTheTimeOfALowerValue() throws IOException {
        write("form.yaml", "title: a\ncharts:\n  curve: {kind: time, data: values, x: t, y: [v]}\n");
        write(
                "values.sql",
                "SELECT timestamp_seconds(s) AS t, v FROM VALUES (0, 2), (0, 9), (0, 4), (1, 5) AS r(s, v)");

        assertThat(queries(Map.of()).result(Results.CHART + "curve").rows())
                .map(point -> point.getDouble(2))
                .containsExactly(2.0, 9.0, 5.0);
    }

    private void assertRefused(String query, String... parts) {
        assertThatThrownBy(() -> queries(Map.of()).result(query))
                .isInstanceOf(ReportRefusedException.class)
                .hasMessageContainingAll(parts);
    }

    private FormQueries queries(Map<String, String> options) throws IOException {
        Path file = Path.of("../datasets/climate-daily.odcs.yaml");
        DatasetContract contract = ContractReader.read("climate-daily.odcs.yaml", Files.readAllBytes(file));
        ReportSource source = new ReportSource(
                FormFolder.read(forms, "letter"),
                contract,
                new ReportBinding("letter", Map.of(), options, ReportBinding.When.ASKED, Optional.empty()),
                DatasetFiles.of(contract, List.of()),
                Extent.ALL,
                "en");
        return new FormQueries(SPARK.session(), new org.apache.hadoop.fs.Path("/"), source);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(forms.resolve("letter")).resolve(name), text);
    }
}
