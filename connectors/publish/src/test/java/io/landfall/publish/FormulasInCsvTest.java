package io.landfall.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.publish.server.PostgresServer;
import io.landfall.publish.table.AnswerFile;
import io.landfall.publish.table.RowsText;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files for spreadsheets have no formulas, and files for programs are exact. */
class FormulasInCsvTest extends PublishedRowsFixture {
    private static final List<String> FORMULAS = List.of(
            "=A1*2",
            "+B2",
            "-3+4",
            "@MAX(1,2)",
            "\t=A1",
            "\r\n=A1",
            " =A1",
            "-E5",
            "-1\n+2",
            "+7 495 123-45-67",
            "=\"a\"");
    private static final List<String> OTHERS = List.of(
            "-5",
            "+5",
            "-1,5",
            "-.5",
            "-1.5e-3",
            "-1 234,50",
            "-1\u00A0234",
            "-5%",
            "-",
            "'=A1",
            "'a",
            "a=b",
            "a\n=b",
            "\ta",
            "");
    private static final List<String> EXACT =
            Stream.concat(FORMULAS.stream(), OTHERS.stream()).toList();
    private static final List<String> ESCAPED = Stream.concat(
                    FORMULAS.stream().map(text -> "'" + text), OTHERS.stream())
            .toList();

    /** One row with a column for each text. */
    private static final String CELLS = IntStream.range(0, EXACT.size())
            .mapToObj(i -> "$$" + EXACT.get(i) + "$$ AS c" + i)
            .collect(Collectors.joining(", "));

    @TempDir
    Path folder;

    @Test
    void theOutboxEscapesFormulasUnlessTheContractAsksForExactTexts() throws Exception {
        FileRef file = file("may.csv", 1);
        seal(file, rows(file, CELLS));

        publish(1, "{files: [csv]}");
        assertThat(published()).isEqualTo(ESCAPED);

        publish(2, "{files: [csv], exactCsv: true}");
        assertThat(published()).isEqualTo(EXACT);
    }

    @Test
    void anAnswerIsEscapedInACsvFileOnly() throws Exception {
        assertThat(csvCells(answer("SELECT " + CELLS, "rows.csv"))).isEqualTo(ESCAPED);
        assertThat(cells("'" + answer("SELECT " + CELLS, "rows.parquet") + "'")).isEqualTo(EXACT);

        String question = "SELECT '=A1' AS \"=B1\", -1.5 AS n, '-Infinity'::float8 AS low, NULL AS missing";
        assertThat(answer(question, "names.csv")).hasContent("'=B1,n,low,missing\n'=A1,-1.5,-Infinity,\n");
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            StringBuilder printed = new StringBuilder();
            RowsText.csv(statement.executeQuery(question), printed);
            assertThat(printed).hasToString("=B1,n,low,missing\n=A1,-1.5,-Infinity,\n");
        }
    }

    private List<String> published() throws Exception {
        try (FolderTarget target = new FolderTarget(folder, "en")) {
            new PublishLedger(files.client()).round(target);
        }
        return csvCells(folder.resolve("wells-north/rows/may.csv"));
    }

    private Path answer(String question, String name) throws Exception {
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            AnswerFile.write(statement.executeQuery(question), folder.resolve(name));
        }
        return folder.resolve(name);
    }

    private static List<String> csvCells(Path file) throws Exception {
        return cells("read_csv('" + file + "', header = true, all_varchar = true, allow_quoted_nulls = false)");
    }

    private static List<String> cells(String table) throws Exception {
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            return List.of(values(statement, "FROM " + table).get(0).split("\\|", -1));
        }
    }
}
