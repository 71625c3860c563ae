package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeOrderTest {
    private static final Pattern CARD = Pattern.compile("data-key=\"card ([a-z-]+)\"");
    private static final String SUMS = "{property: landfall.overview, value: {sums: [amount]}}";
    private static final String NO_SUMS = "{property: landfall.overview, value: {sums: []}}";
    private static final String SENDERS = ", {property: landfall.senders, value: [{name: North}]}";
    private static final String FORM = ", {property: landfall.fixedForm, value: {by: [line], lines: [Rent, Wages]}}";
    private static final String RUNS =
            "{property: landfall.report, value: {form: recording-summary, columns: {time: time}}}";

    private record Sample(String dataset, String title, String properties) {}

    @Test
    void putsTotalsBeforeRunsAndCountsAndOnlyThenGoesByTitle(@TempDir Path folder) throws Exception {
        List<Sample> samples = List.of(
                new Sample("empty", "A", SUMS + SENDERS),
                new Sample("counted", "B", NO_SUMS + SENDERS),
                new Sample("runs", "C", RUNS),
                new Sample("summed", "D", SUMS),
                new Sample("form", "E", SUMS + SENDERS + FORM),
                new Sample("sent", "G", SUMS + SENDERS),
                new Sample("sent-too", "f", SUMS + SENDERS));
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            apply(offices, samples);
            for (Sample sample : samples.subList(1, samples.size())) {
                String dataset = sample.dataset();
                offices.lone.take(
                        TestEvents.wholeWay(new FileRef(dataset, FileRef.idOf(dataset, "a.csv"), 1, "a.csv")));
            }
            offices.look();

            assertThat(CARD.matcher(offices.ask("GET", "/", "").body()).results())
                    .extracting(card -> card.group(1))
                    .containsExactly("sent-too", "sent", "form", "summed", "runs", "counted", "empty");
        }
    }

    private static void apply(Offices offices, List<Sample> samples) throws Exception {
        Map<String, String> inForce = new TreeMap<>();
        for (Sample sample : samples) {
            String text = """
            apiVersion: v3.1.0
            kind: DataContract
            id: %s
            name: %s
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: time, logicalType: timestamp}
                  - {name: line, logicalType: string}
                  - {name: amount, logicalType: number}
            customProperties: [%s]
            """.formatted(sample.dataset(), sample.title(), sample.properties());
            String sha256 = Sha256.hex(text.getBytes(StandardCharsets.UTF_8));
            offices.hdfs.write(Layout.contract(sample.dataset(), sha256), text);
            inForce.put(sample.dataset(), sha256);
        }
        offices.hdfs.write(
                Layout.contractSet(2),
                new ContractSet(2, Instant.EPOCH, "admin", List.of(), inForce, Optional.empty()));
        EventData changed = new EventData.DatasetsChanged(
                2,
                samples.stream()
                        .map(sample -> new EventData.Dataset(sample.dataset(), sample.title()))
                        .toList());
        offices.lone.take(
                List.of(new StageEvent("datasets-2", "datasets", StageEvent.FLINK_JOB, TestEvents.BEGIN, 0, changed)));
    }
}
