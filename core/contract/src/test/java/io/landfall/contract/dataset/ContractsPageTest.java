package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.form.FormFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    void theFurtherExamplesContinueTheFirst() throws IOException {
        DatasetContract contract = TestContracts.read(String.join("", blocks("yaml")));

        assertThat(contract.arrival().companions()).hasSize(1);
        assertThat(contract.csv().trailer()).isPresent();
        assertThat(contract.fileRules().rejected()).isPresent();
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
        String actual = String.join(
                        "\n", TestContracts.problems(blocks("yaml").get(0).replace("required:", "reqired:")))
                .replace("test.odcs.yaml", "sensors.odcs.yaml");

        assertThat(blocks("text").get(0).strip()).isEqualTo(actual);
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
