package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs what {@code docs/reference/datasets/contracts.md} shows. */
class ContractsPageTest {
    private static final Path PAGE = TestContracts.ROOT.resolve("docs/reference/datasets/contracts.md");

    @Test
    void theShortExampleIsARightContract() throws IOException {
        assertThat(TestContracts.read(blocks("yaml").get(0)).columns()).hasSize(3);
    }

    @Test
    void theCompleteExampleIsARightContract() throws IOException {
        DatasetContract contract = TestContracts.read(blocks("yaml").get(1));

        assertThat(contract.columns()).hasSize(7);
        assertThat(contract.preprocess()).hasSize(2);
        assertThat(contract.report()).isPresent();
        assertThat(contract.arrival().companions()).hasSize(2);
        assertThat(contract.csv().trailer()).isPresent();
        assertThat(contract.fileRules().rejected()).isPresent();
        assertThat(contract.columns()).extracting(Column::maximumFrom).contains(Optional.of("plan.boiler.limit"));
    }

    @Test
    void thePagesNameEveryPropertyAndEachOfItsChoices() throws IOException {
        String page = Files.readString(PAGE)
                + Files.readString(PAGE.resolveSibling("../files/reading.md"))
                + Files.readString(PAGE.resolveSibling("../files/rows-from-apis.md"))
                + Files.readString(PAGE.resolveSibling("../files/rows-from-topics.md"));
        List<String> properties = new ArrayList<>();
        for (String list : List.of("ContractProperty", "ColumnProperty", "ServerProperty")) {
            for (JsonNode each : schema().at("/$defs/" + list + "/allOf")) {
                properties.add(each.at("/if/properties/property/const").asText());
                each.at("/then/properties/value/enum")
                        .forEach(choice -> assertThat(page).contains("`" + choice.asText() + "`"));
            }
        }

        assertThat(properties)
                .hasSize(67)
                .allSatisfy(property -> assertThat(page).contains("`" + property + "`"));
    }

    @Test
    void thePageOfReportsNamesEveryRoleAndOptionOfEachForm() throws IOException {
        String page = Files.readString(TestContracts.ROOT.resolve("docs/reference/reports/forms.md"));
        Path forms = TestContracts.ROOT.resolve("reports");
        assertThat(FormFolder.names(forms)).contains("climate-summary", "data-quality", "recording-summary");
        for (String name : FormFolder.names(forms)) {
            FormFolder form = FormFolder.read(forms, name);
            int start = page.indexOf("### `" + name + "`");
            assertThat(start).as(name).isPositive();
            String section = page.substring(start, page.indexOf("\n##", start + 4));
            assertThat(Stream.concat(form.file().columns().keySet().stream(), form.file().options().keySet().stream()))
                    .allSatisfy(key -> assertThat(section).contains("`" + key + "`"));
        }
    }

    @Test
    void theWrongExampleIsAnsweredAsShown() throws IOException {
        String actual = String.join("\n", TestContracts.problems(blocks("yaml").get(2)))
                .replace("test.odcs.yaml", "boiler-room.odcs.yaml");

        assertThat(blocks("text").get(0).strip()).isEqualTo(actual);
    }

    @Test
    void thePageNamesEveryKeyThatIsSupportedOrAcceptedAsDescription() throws IOException {
        String page = Files.readString(PAGE);
        for (String place : List.of(
                "",
                "/$defs/Column",
                "/$defs/Options",
                "/$defs/Csv",
                "/$defs/Replacement",
                "/$defs/Trailer",
                "/$defs/Keep",
                "/$defs/Companions",
                "/$defs/Companion",
                "/$defs/Parameter",
                "/$defs/Report")) {
            JsonNode properties = schema().at(JsonPointer.compile(place + "/properties"));
            assertThat(properties).isNotEmpty();
            properties.fieldNames().forEachRemaining(name -> {
                JsonNode rule = properties.get(name);
                if (!rule.has("not") && !rule.has("const")) {
                    assertThat(page).contains(name);
                }
            });
        }
    }

    private static JsonNode schema() throws IOException {
        try (InputStream schema = Objects.requireNonNull(ContractReader.class.getResourceAsStream(
                "/io/landfall/contract/schema/dataset-contract.schema.json"))) {
            return Json.mapper().readTree(schema);
        }
    }

    private static List<String> blocks(String language) throws IOException {
        Matcher matcher =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(Files.readString(PAGE));
        List<String> blocks = new ArrayList<>();
        while (matcher.find()) {
            blocks.add(matcher.group(1));
        }
        return blocks;
    }
}
