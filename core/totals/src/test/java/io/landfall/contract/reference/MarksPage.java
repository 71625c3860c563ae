package io.landfall.contract.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.TestContracts;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.totals.mark.MarkList;
import io.landfall.totals.mark.MarkWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** Lists each {@link MarkWord}, and the marks that the web page offers for a small recording. */
final class MarksPage {
    static final DatasetContract RECORDING = TestContracts.read("""
            apiVersion: v3.1.0
            kind: DataContract
            id: pumps
            version: 1.0.0
            status: active
            schema:
              - name: readings
                properties:
                  - {name: time, logicalType: timestamp, required: true}
                  - {name: pressure, physicalName: Pressure, logicalType: number}
                  - {name: flow, physicalName: Flow, logicalType: number}
                  - name: phase
                    businessName: Phase
                    logicalType: string
                    customProperties:
                      - {property: landfall.phases, value: {list: [{name: hold, when: '[Pressure] > 5'}]}}
            customProperties:
              - {property: landfall.limits, value: [{column: pressure, atMost: 9, phase: hold}]}
              - {property: landfall.report, value: {form: recording-summary, columns: {time: time, phase: phase}}}
            """);
    private static final Path TEXTS = Path.of("../../bot/src/main/resources/io/landfall/bot/text/forms_en.properties");

    private MarksPage() {}

    static Markdown generate() throws IOException {
        Markdown page = new Markdown().block("## Words").table("English", "Russian", "shows");
        for (MarkWord word : MarkWord.values()) {
            page.row(Markdown.code(word.in("en")), Markdown.code(word.in("ru")), word.meaning());
        }
        page.block("## Examples")
                .block(
                        "These are the marks of a recording with the channels Pressure and Flow, and a limit in the phase `hold`.");
        Properties texts = Resources.properties(Files.readAllBytes(TEXTS));
        MarkList marks = new MarkList(RECORDING, Map.of("plan.serial", "A-17"), "en");
        for (MarkList.Topic topic : MarkList.Topic.values()) {
            assertThat(marks.of(topic)).as(topic.name()).isNotEmpty();
            page.block("### " + texts.getProperty("forms.topic." + topic))
                    .block(texts.getProperty("forms.topic-hint." + topic))
                    .block("```text\n{{" + String.join("}}\n{{", marks.of(topic)) + "}}\n```");
        }
        return page;
    }
}
