package io.landfall.job.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.source.StreamWindow;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A window job finds its checkpoint and its state after an upgrade. The hashes were calculated by release 1.0.0. */
class WindowGraphTest {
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
                      length: 90s
                      time: sold
                      lateness: 2s
                      by: [shop, till]
                      figures: {price: [count, sum, mean, min, max, first, last]}
                      topic: turnover
            schema:
              - name: sales
                properties:
                  - {name: shop, logicalType: string}
                  - {name: till, logicalType: integer}
                  - {name: sold, logicalType: timestamp, required: true}
                  - {name: paid, logicalType: timestamp, required: true}
                  - {name: price, logicalType: number}
                  - {name: weight, logicalType: number}
            customProperties:
              - {property: landfall.format, value: json-lines}
            """;

    @Test
    void keepsTheJobIdAndTheUidsOfReleases() {
        AppliedContract applied = new AppliedContract("hdfs://127.0.0.1:1/landfall", "sales", "0".repeat(64));
        StreamGraph graph = new WindowJob(
                        applied, read(CONTRACT), new SourceBroker("127.0.0.1:1", Map.of()), "127.0.0.1:1")
                .graph(new Configuration());

        assertThat(graph.getJobID()).hasToString("56077bea0f13b31f154f9ebca656faf7");
        assertThat(graph.getStreamNodes())
                .extracting(StreamNode::getTransformationUID)
                .doesNotContainNull()
                .contains(
                        "read-topic",
                        "check-rows",
                        "sum-up-ab40025d16aacd9e",
                        "results",
                        "Sink Committer: results",
                        "late-rows",
                        "late-results",
                        "Sink Committer: late-results");
    }

    @Test
    void keepsTheUidOfAWindowWithDefaults() {
        assertThat(uid(CONTRACT.replaceAll(" +(lateness|by): .*\n", ""))).isEqualTo("sum-up-5dc91d84a3dc7091");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id: sales       | id: returns
            length: 90s     | length: 91s
            time: sold      | time: paid
            lateness: 2s    | lateness: 3s
            [shop, till]    | [till, shop]
            {price:         | {weight:
            first, last     | first
            topic: turnover | topic: takings
            """)
    void aChangedWindowHasAnotherUid(String before, String after) {
        assertThat(uid(CONTRACT.replace(before, after))).isNotEqualTo(uid(CONTRACT));
    }

    @Test
    void aNewVersionOfTheContractWithTheSameWindowKeepsItsUid() {
        assertThat(uid(CONTRACT.replace("version: 1.0.0", "version: 1.1.0"))).isEqualTo(uid(CONTRACT));
    }

    @Test
    void theUidCoversEveryPropertyOfAWindow() {
        String remedy = "add the new property to WindowUid and to aChangedWindowHasAnotherUid";
        assertThat(StreamWindow.class.getRecordComponents()).as(remedy).hasSize(6);
        assertThat(StreamWindow.Figure.class.getRecordComponents()).as(remedy).hasSize(3);
    }

    private static String uid(String text) {
        DatasetContract contract = read(text);
        return WindowUid.of(contract.dataset(), AppliedContract.window(contract));
    }

    private static DatasetContract read(String text) {
        return ContractReader.read("sales.odcs.yaml", text.getBytes(StandardCharsets.UTF_8));
    }
}
