package io.landfall.format.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.FormatContract;
import io.landfall.format.ReadRecords;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonColumnsReaderTest {
    private static ReadRecords read(String place, String text, String... sources) throws IOException {
        FormatContract contract = FormatContract.of(FileFormat.JSON_ARRAY).place(place);
        for (String source : sources) {
            contract.column(source, new ColumnType.Text());
        }
        DatasetContract built = contract.build();
        return ReadRecords.of(built, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void readsArraysSideBySide() throws IOException {
        ReadRecords read = read("hourly.*", """
                {"latitude": 55.75, "hourly_units": {"time": "iso8601"},
                 "hourly": {"time": ["t1", "t2", "t3", "t4"], "t": [1.50, null, -3, 4e1], "x": [[1], {"y": 2}, [], "з"], "unit": "K"},
                 "daily": {"time": []}}
                """, "time", "t", "x.y");
        assertThat(read.rows())
                .containsExactly(
                        Map.of("time", "t1", "t", "1.50"),
                        Map.of("time", "t2", "x.y", "2"),
                        Map.of("time", "t3", "t", "-3"),
                        Map.of("time", "t4", "t", "4e1"));
        assertThat(read.raw().get(1)).isEqualTo("{\"time\":\"t2\",\"t\":null,\"x\":{\"y\":2}}");
        assertThat(read.lines()).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void readsADocumentThatIsTheObject() throws IOException {
        assertThat(read("*", "{\"a\":[1,2],\"b\":[3,4]}", "a", "b").rows())
                .containsExactly(Map.of("a", "1", "b", "3"), Map.of("a", "2", "b", "4"));
        assertThat(read("*", "{\"a\":[],\"b\":[]}", "a").rows()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"hourly\":{\"a\":[1,2],\"b\":[1]}} | json | a has 2 values, b has 1 values",
                "{\"daily\":{\"a\":[1]}} | json | no object hourly",
                "{\"hourly\":[1]} | json | no object hourly",
                "{\"hourly\":{\"a\":1}} | json | has no arrays",
                "{\"hourly\":{\"a\":[1,2]} | truncated | ends too early",
                "{\"hourly\":{\"a\":[1, | truncated | ends too early",
                "{\"hourly\":{\"a\":[1 2]}} | json | column 19",
                "<html> | json | column"
            })
    void refusesOtherDocuments(String text, String reason, String message) {
        assertThatThrownBy(() -> read("hourly.*", text.strip(), "a"))
                .isInstanceOfSatisfying(
                        UnreadableFileException.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason))
                .hasMessageContaining(message);
    }
}
