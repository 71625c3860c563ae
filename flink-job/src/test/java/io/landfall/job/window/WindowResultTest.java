package io.landfall.job.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.MessageRows;
import io.landfall.rows.validation.Validation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.java.tuple.Tuple3;
import org.junit.jupiter.api.Test;

/** From messages to results, without Flink. */
class WindowResultTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            servers:
              - server: tills
                type: kafka
                host: landfall
                customProperties:
                  - {property: landfall.topic, value: sales}
                  - property: landfall.window
                    value:
                      length: 1m
                      time: at
                      by: [shop, till]
                      figures: {price: [sum, mean, min, max, first, last, count], pieces: [sum, mean], weight: [sum, max]}
                      topic: turnover
            schema:
              - name: sales
                properties:
                  - {name: shop, logicalType: string}
                  - {name: till, logicalType: integer}
                  - {name: at, logicalType: timestamp, required: true}
                  - {name: price, logicalType: number, physicalType: 'decimal(10,2)', logicalTypeOptions: {minimum: 0}}
                  - {name: pieces, logicalType: integer}
                  - {name: weight, logicalType: number}
            customProperties:
              - {property: landfall.format, value: json-lines}
            """;

    private final DatasetContract contract =
            ContractReader.read("sales.odcs.yaml", CONTRACT.getBytes(StandardCharsets.UTF_8));
    private final WindowColumns columns = new WindowColumns(contract);
    private final WindowResult.Text text = new WindowResult.Text(contract);

    private List<Tuple3<String, Long, double[]>> rows(String... messages) throws IOException {
        List<Tuple3<String, Long, double[]>> rows = new ArrayList<>();
        byte[] lines = String.join("\n", messages).getBytes(StandardCharsets.UTF_8);
        MessageRows.read(contract, lines, lines.length, Instant.EPOCH, batch -> {
            TypedBatch valid = new Validation().validate(batch);
            for (int n = 0; n < valid.selected(); n++) {
                int row = valid.selectedRow(n);
                rows.add(Tuple3.of(columns.group(valid, row), columns.time(valid, row), columns.values(valid, row)));
            }
        });
        return rows;
    }

    @Test
    void figuresAreExactAndOfValidRowsOnly() throws IOException {
        SumUp sumUp = new SumUp();
        Map<String, double[]> groups = new LinkedHashMap<>();
        for (Tuple3<String, Long, double[]> row : rows("""
                {"shop":"Nord \\"1\\"","till":2,"at":"2026-01-05T09:30:30","price":0.10,"pieces":1,"weight":0.5}""", """
                {"shop":"Nord \\"1\\"","till":2,"at":"2026-01-05T09:30:20","price":0.20,"pieces":2}""", """
                {"shop":"Nord \\"1\\"","till":2,"at":"2026-01-05T09:30:40","price":0.31,"pieces":2}""", """
                {"shop":"Nord \\"1\\"","till":2,"at":"2026-01-05T09:30:50","price":-1,"pieces":100}""", "no JSON", """
                {"shop":null,"till":3,"at":"2026-01-05T09:30:50"}""")) {
            groups.merge(row.f0, sumUp.add(row, sumUp.createAccumulator()), sumUp::merge);
        }
        long start = Instant.parse("2026-01-05T09:30:00Z").toEpochMilli();
        List<String> results = new ArrayList<>();
        for (Map.Entry<String, double[]> group : groups.entrySet()) {
            results.add(text.result(group.getKey(), start, group.getValue()).f1.replaceFirst("[0-9a-f]{16}", "…"));
        }

        assertThat(results).containsExactly("""
                        {"window_id":"…","window_start":"2026-01-05T09:30:00","window_end":"2026-01-05T09:31:00",\
                        "shop":"Nord \\"1\\"","till":2,"rows":3,"price_sum":0.61,"price_mean":0.203333,"price_min":0.10,\
                        "price_max":0.31,"price_first":0.20,"price_last":0.31,"price_count":3,"pieces_sum":5,\
                        "pieces_mean":1.6667,"weight_sum":0.5,"weight_max":0.5}""", """
                        {"window_id":"…","window_start":"2026-01-05T09:30:00","window_end":"2026-01-05T09:31:00",\
                        "shop":null,"till":3,"rows":1,"price_sum":null,"price_mean":null,"price_min":null,\
                        "price_max":null,"price_first":null,"price_last":null,"price_count":0,"pieces_sum":null,\
                        "pieces_mean":null,"weight_sum":null,"weight_max":null}""");
    }

    @Test
    void anIdIsThatOfGroupAndTime() throws IOException {
        double[] sums = new SumUp().add(Tuple3.of("{}", 0L, new double[3]), new double[0]);
        String id = text.result("{\"shop\":\"a\"}", 0, sums).f0;

        assertThat(id).hasSize(16).isEqualTo(text.result("{\"shop\":\"a\"}", 0, sums).f0);
        assertThat(text.result("{\"shop\":\"b\"}", 0, sums).f0).isNotEqualTo(id);
        assertThat(text.result("{\"shop\":\"a\"}", 60_000, sums).f0).isNotEqualTo(id);
        assertThat(text.late("{\"shop\":\"a\"}", 59_999, new double[3], 1).f0).isEqualTo(id);
    }

    @Test
    void aLateRowIsWrittenWithItsValues() throws IOException {
        Tuple3<String, Long, double[]> row =
                rows("{\"shop\":\"a\",\"till\":1,\"at\":\"2026-01-05T09:30:30\",\"price\":12.5}")
                        .get(0);

        assertThat(text.late(row.f0, row.f1, row.f2, 7).f1)
                .endsWith("\"shop\":\"a\",\"till\":1,\"at\":\"2026-01-05T09:30:30\",\"price\":12.50,\"pieces\":null,"
                        + "\"weight\":null,\"late_rows\":7}");
    }
}
