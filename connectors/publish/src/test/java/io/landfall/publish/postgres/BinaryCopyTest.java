package io.landfall.publish.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.layout.FileRef;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.postgres.BinaryCopy.CopiedColumn;
import io.landfall.publish.server.PostgresServer;
import io.landfall.publish.targets.LocalParts;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BinaryCopyTest extends PublishedRowsFixture {
    /** In SQL that both databases read. */
    private static final List<String> EXTREMES = List.of(
            "'-9223372036854775808'::BIGINT",
            "'2147483647'::INTEGER",
            "'NaN'::FLOAT8",
            "'-Infinity'::FLOAT8",
            "'5e-324'::FLOAT8",
            "'-9999999999999999999999999999.9999999999'::DECIMAL(38,10)",
            "'18446744073709551615'::DECIMAL(38,0)",
            "'0'::DECIMAL(4,2)",
            "'-0.00001'::DECIMAL(9,5)",
            "'100000000'::DECIMAL(18,3)",
            "false",
            "'0001-01-01'::DATE",
            "'9999-12-31'::DATE",
            "'infinity'::DATE",
            "'-infinity'::DATE",
            "'00:00:00'::TIME",
            "'23:59:59.999999'::TIME",
            "'1582-10-10 23:59:59.999999'::TIMESTAMP",
            "'-infinity'::TIMESTAMP",
            "'1969-12-31 23:59:59.5+03'::TIMESTAMPTZ",
            "'infinity'::TIMESTAMPTZ",
            "NULL::TIMESTAMP",
            "NULL::DATE",
            "NULL::DECIMAL(5,2)",
            "'\\.😀'::TEXT",
            "repeat('я', 100000)");

    @Test
    void storesExtremeValuesAsPostgresqlReadsTheirText() throws Exception {
        FileRef file = file("a.csv", 1);
        seal(
                file,
                rows(
                        file,
                        IntStream.range(0, EXTREMES.size())
                                .mapToObj(i -> EXTREMES.get(i) + " AS c" + i)
                                .collect(Collectors.joining(", "))));
        round();

        String columns =
                IntStream.range(0, EXTREMES.size()).mapToObj(i -> "c" + i).collect(Collectors.joining(", "));
        assertThat(read("SELECT " + columns + " FROM landfall.wells_north"))
                .isEqualTo(read("SELECT " + String.join(", ", EXTREMES)));
    }

    @Test
    void storesOtherTypesAsText() throws Exception {
        FileRef file = file("a.csv", 1);
        seal(file, rows(file, "[1.5, 2.5] AS list, 7::TINYINT AS tiny"));
        round();

        assertThat(read("SELECT list, tiny FROM landfall.wells_north")).containsExactly("[1.5, 2.5]|7");
    }

    @Test
    void putsNoValueIntoAColumnOfAnotherType() throws Exception {
        FileRef first = file("a.csv", 1);
        seal(first, rows(first, "'x' AS n, 0.5::DOUBLE AS n_bigint"));
        round();
        FileRef second = file("b.csv", 1);
        seal(second, rows(second, "7::BIGINT AS n"));
        round();

        assertThat(read("SELECT n_bigint, n_bigint_bigint FROM landfall.wells_north ORDER BY _file"))
                .containsExactly("0.5|null", "null|7");
    }

    @Test
    void failsIfReadingFailsAfterTheFirstRows() throws Exception {
        CopiedColumn failing =
                new CopiedColumn("n", PostgresType.BIGINT, "if(range = 3000000, error('damaged'), range)");
        try (LocalParts parts = new LocalParts(files.client());
                Connection postgres = connect(PostgresServer.OWNER);
                Statement statement = postgres.createStatement()) {
            statement.execute("CREATE SCHEMA landfall; CREATE UNLOGGED TABLE landfall.numbers (n bigint)");

            assertThatThrownBy(() ->
                            BinaryCopy.rows(parts.duckdb(), "range(3000001)", List.of(failing), postgres, "numbers"))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("of 3000001 rows can be read");
        }
    }
}
