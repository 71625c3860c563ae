package io.landfall.contract.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FormFolderTest {
    @TempDir
    private Path forms;

    @BeforeEach
    void writeAForm() throws IOException {
        write("form.yaml", """
                title: {en: Letter, ru: Письмо}
                columns:
                  time: {type: time, required: true}
                  amount: {type: number}
                options:
                  limit: {type: number, standard: 5}
                  plots: {type: channels}
                charts:
                  amounts: {kind: time, data: rows, x: time, y: amount}
                """);
        write("sums.sql", "SELECT 1");
    }

    @Test
    void hasWhatItsFilesSay() throws IOException {
        FormFolder form = FormFolder.read(forms, "letter");

        assertThat(form.name()).isEqualTo("letter");
        assertThat(form.queries()).containsExactly(Map.entry("sums", "SELECT 1"));
        assertThat(form.file().title().in("ru")).isEqualTo("Письмо");
        assertThat(form.file().title().in("fr")).isEqualTo("Letter");
        assertThat(form.file().charts().values())
                .singleElement()
                .satisfies(chart -> assertThat(chart.y()).containsExactly("amount"));
        assertThat(form.template("ru")).hasFileName("template.docx");
        write("template.ru.docx", "");
        assertThat(form.template("ru")).hasFileName("template.ru.docx");
    }

    @Test
    void saysWhichFormsThereAre() {
        assertThatThrownBy(() -> FormFolder.read(forms, "lettre"))
                .isInstanceOf(InvalidFormException.class)
                .hasMessage("there is no form lettre; " + forms + " has letter");
        assertThatThrownBy(() -> FormFolder.read(forms, "../letter")).isInstanceOf(InvalidFormException.class);
    }

    @Test
    void namesTheLineOfAMistakeAndTheKeysThatThereAre() throws IOException {
        write("form.yaml", "title: Letter\ncolums: {}\n");
        assertThatThrownBy(() -> FormFolder.read(forms, "letter"))
                .hasMessageEndingWith(
                        "form.yaml:2: colums is unknown; there are charts, columns, fields, fileName, formats, language, options, outbox, title");
        write("form.yaml", "title: Letter\ncharts:\n  one: {kind: pie}\n");
        assertThatThrownBy(() -> FormFolder.read(forms, "letter")).hasMessageContaining("form.yaml:3: ");
    }

    @Test
    void findsEveryMistakeOfAContract() throws IOException {
        Path folder = Path.of("../../datasets");
        DatasetContract contract = ContractReader.read(
                "climate-daily.odcs.yaml", Files.readAllBytes(folder.resolve("climate-daily.odcs.yaml")));
        FormFolder form = FormFolder.read(forms, "letter");
        ReportBinding right = new ReportBinding(
                "letter",
                Map.of("time", "date", "amount", "wind"),
                Map.of("limit", "-3.5"),
                ReportBinding.When.ON_SEAL,
                Optional.empty());
        ReportBinding wrong = new ReportBinding(
                "letter",
                Map.of("amount", "weather", "other", "wind"),
                Map.of("limit", "many", "plots", "wind,weather,none", "width", "1"),
                ReportBinding.When.ON_SEAL,
                Optional.empty());

        assertThat(FormCheck.problems(form, contract, right)).isEmpty();
        assertThat(FormCheck.problems(form, contract, wrong))
                .containsExactly(
                        "columns.amount: weather must be a number",
                        "columns.other: is unknown; the form letter has amount, time",
                        "columns.time: is missing; the form letter needs a date or timestamp for it",
                        "options.limit: many must be a number",
                        "options.plots: weather must be a number",
                        "options.plots: the contract has no column none",
                        "options.width: is unknown; the form letter has limit, plots");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(forms.resolve("letter")).resolve(name), text);
    }
}
