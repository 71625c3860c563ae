package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.StreamWindow.Figure;
import io.landfall.contract.source.StreamWindow.Kind;
import io.landfall.contract.source.TopicSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamWindowTest {
    private static String contract(String window, String more) {
        return """
                apiVersion: v3.1.0
                kind: DataContract
                id: readings
                version: 1.0.0
                status: active
                schema:
                  - name: readings
                    properties:
                      - {name: station, logicalType: string}
                      - {name: time, logicalType: timestamp, required: true}
                      - {name: maybe, logicalType: timestamp}
                      - {name: value, logicalType: number}
                servers:
                  - server: stations
                    type: kafka
                    host: landfall
                    customProperties:
                      - {property: landfall.topic, value: readings}
                      - {property: landfall.window, value: %s}
                %s""".formatted(window, more);
    }

    private static List<String> problems(String window) {
        return TestContracts.problems(contract(window, "")).stream()
                .map(problem -> problem.replaceFirst("^[^ ]* ", ""))
                .toList();
    }

    @Test
    void readsAWindow() {
        TopicSource topic = (TopicSource) TestContracts.read(contract(
                        "{length: 10s, time: time, by: [station], figures: {value: [mean, max]}, topic: means}", ""))
                .arrival()
                .source()
                .orElseThrow();

        assertThat(topic.window())
                .contains(new StreamWindow(
                        Duration.ofSeconds(10),
                        "time",
                        Duration.ofSeconds(5),
                        List.of("station"),
                        List.of(
                                new Figure("value", Kind.MEAN, "value_mean"),
                                new Figure("value", Kind.MAX, "value_max")),
                        "means"));
    }

    @Test
    void saysWhatIsWrongWithEachColumn() {
        assertThat(problems("{length: 10s, time: tme, by: [maybe], figures: {station: [mean]}, topic: means}"))
                .satisfiesExactly(
                        time -> assertThat(time).contains("'tme' is not a column of this contract; did you mean time?"),
                        by -> assertThat(by).contains("is a time; only texts, numbers, dates and booleans make groups"),
                        figure -> assertThat(figure).contains("must be a column with logicalType: integer or number"));
        assertThat(problems("{length: 10s, time: maybe, topic: means}"))
                .singleElement()
                .asString()
                .contains("must be a column with logicalType: timestamp and required: true");
    }

    @Test
    void refusesTopicsOfItsOwnAndOfLandfall() {
        assertThat(problems("{length: 10s, time: time, topic: readings}"))
                .singleElement()
                .asString()
                .contains("must not be the topic that the rows come from");
        assertThat(problems("{length: 10s, time: time, topic: landfall.command}"))
                .singleElement()
                .asString()
                .contains("must not be one of Landfall's own topics");
    }

    @Test
    void refusesAWindowOverRowsThatSqlChanges() {
        String sql = """
                customProperties:
                  - {property: landfall.format, value: json-lines}
                """;
        String withCheck = contract("{length: 10s, time: time, topic: means}", sql)
                .replace(
                        "- {name: value, logicalType: number}",
                        "- {name: value, logicalType: number, transformLogic: value * 2}");
        assertThat(TestContracts.problems(withCheck))
                .singleElement()
                .asString()
                .contains("has a landfall.window, which sees rows before SQL changes them");
    }
}
