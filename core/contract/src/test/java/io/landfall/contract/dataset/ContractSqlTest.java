package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.groups.Tuple.tuple;

import io.landfall.contract.dataset.ContractSql.Check;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContractSqlTest {
    private static final String HEAD = """
            apiVersion: v3.1.0
            kind: DataContract
            id: wells
            version: 1.0.0
            status: active
            """;
    private static final String PLAIN = HEAD + """
            schema:
              - name: rows
                properties: [{name: oil, logicalType: number}]
            """;

    @TempDir
    private Path folder;

    private Path contract;

    @BeforeEach
    void namesTheContract() {
        contract = folder.resolve("wells.odcs.yaml");
    }

    private DatasetContract read() throws IOException {
        return ContractReader.read("wells.odcs.yaml", ContractReader.complete(contract));
    }

    @Test
    void findsWhatLiesBesideTheContract() throws IOException {
        Files.writeString(contract, PLAIN);
        Files.writeString(folder.resolve("wells.sql"), "CREATE VIEW result AS SELECT * FROM input, units");
        Files.writeString(folder.resolve("wells.may.csv"), "only data\n");
        Files.writeString(folder.resolve("wells.units.csv"), "unit,factor\nbar,1\n");
        Files.writeString(folder.resolve("wells-old.sites.csv"), "x\n1\n");
        ContractSql sql = read().sql().orElseThrow();
        assertThat(sql.text()).isEqualTo("CREATE VIEW result AS SELECT * FROM input, units");
        assertThat(sql.lists()).containsExactly(Map.entry("units", "unit,factor\nbar,1\n"));
    }

    @Test
    void readsTermsAndQueriesOfTheStandard() throws IOException {
        Files.writeString(contract, HEAD + """
                schema:
                  - name: rows
                    quality:
                      - {type: sql, name: enough, query: 'SELECT sum(oil) FROM ${object}', mustBeBetween: [1, 2.50]}
                    properties:
                      - name: oil
                        logicalType: number
                        transformLogic: oil * 2
                        quality: [{type: sql, query: 'SELECT count(*) FROM rows WHERE ${property} < 0', mustBe: 0}]
                """);
        ContractSql sql = read().sql().orElseThrow();
        assertThat(sql.columns()).singleElement().satisfies(column -> {
            assertThat(column.name() + " = " + column.term()).isEqualTo("oil = oil * 2");
            assertThat(column.place())
                    .isEqualTo(new ContractSql.Place("schema[0].properties[0].transformLogic", 13, 25));
        });
        assertThat(sql.checks())
                .extracting(Check::name, Check::query, Check::demand)
                .containsExactly(
                        tuple("enough", "SELECT sum(oil) FROM object", "BETWEEN 1 AND 2.50"),
                        tuple(
                                "SELECT count(*) FROM rows WHERE \"oil\" < 0",
                                "SELECT count(*) FROM rows WHERE \"oil\" < 0",
                                "= 0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{type: sql, query: x, mustBe: 1, mustBeLessThan: 3}] | quality[0].mustBe: has a second limit beside it
            [{type: sql, mustBe: 1}]                              | quality[0].query: is missing
            [{type: sql, query: x, mustBe: many}]                 | mustBe: is a text, must be a number
            [{type: sql, query: x, mustBeBetween: [1]}]           | mustBeBetween: must be two numbers
            [{type: sql, query: x, mustBe: 1, severity: warning}] | severity: 'warning' must be error
            """)
    void saysWhatIsWrongWithAQuery(String quality, String problem) throws IOException {
        Files.writeString(contract, PLAIN + "    quality: " + quality + "\n");
        assertThatThrownBy(this::read).hasMessageContaining(problem);
    }

    @Test
    void saysThatNothingReadsAnotherDataset() throws IOException {
        Files.writeString(contract, PLAIN + "customProperties: [{property: landfall.reads, value: [stations]}]\n");
        assertThatThrownBy(this::read).hasMessageContaining("needs SQL beside the contract that reads them");
    }

    @Test
    void comparesWhatIsSaidAndNotWhere() {
        String sql = "\n--- # sql\nCREATE MACRO a() AS 1";
        ContractSql one = ContractReader.read("a", (PLAIN + sql).getBytes(StandardCharsets.UTF_8))
                .sql()
                .orElseThrow();
        String term = PLAIN.replace("number}", "number, transformLogic: '1'}");
        ContractSql two = ContractReader.read("a", (term + sql).getBytes(StandardCharsets.UTF_8))
                .sql()
                .orElseThrow();
        ContractSql three = ContractReader.read("a", ("\n\n" + term + sql).getBytes(StandardCharsets.UTF_8))
                .sql()
                .orElseThrow();
        assertThat(one.isSame(two)).isFalse();
        assertThat(two).isNotEqualTo(three);
        assertThat(two.isSame(three)).isTrue();
    }
}
