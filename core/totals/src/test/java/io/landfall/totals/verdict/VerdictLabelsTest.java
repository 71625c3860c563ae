package io.landfall.totals.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictLabelsTest {
    @Test
    void namesColumnsAsTheReportsOfThatLanguageDo() throws IOException {
        String name = "vehicle-recording.odcs.yaml";
        DatasetContract contract = ContractReader.read(name, Files.readAllBytes(Path.of("../../datasets", name)));
        RunVerdict verdict = new RunVerdict(
                Verdict.FAIL, 2, Message.all(List.of(Message.text("Deceleration"), Message.text("Gear"))));

        assertThat(verdict.labelled(contract, "ru").reasons().in("ru")).isEqualTo("Замедление (g); Gear");
        assertThat(verdict.labelled(contract, "en")).isEqualTo(verdict);
    }
}
