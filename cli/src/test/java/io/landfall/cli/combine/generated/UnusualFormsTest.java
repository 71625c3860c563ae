package io.landfall.cli.combine.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.combine.generated.FilledForm.Layout;
import io.landfall.cli.combine.generated.FilledForm.Part;
import io.landfall.cli.combine.generated.FilledForm.Section;
import io.landfall.cli.combine.generated.FilledForm.Topic;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class UnusualFormsTest {
    @TempDir
    private Path root;

    private static Section section(Topic topic, int code, List<String> labels) {
        Section section = new Section(topic, code, false);
        for (int i = 1; i <= labels.size(); i++) {
            section.parts.add(
                    new Part(labels.get(i - 1), labels.get(i - 1), code + i, 7L * i * i + code, 913L * i * i));
        }
        return section;
    }

    private Combined combine(Section second, String... options) throws IOException {
        FilledForm form = new FilledForm(new Layout(false, true, true), "Псковский филиал", 1);
        form.sections.add(section(GeneratedForms.TOPICS.get(0), 100, List.of("Хлеб", "Соль", "Чай")));
        form.sections.add(second);
        Path folder = Files.createDirectories(root.resolve("forms"));
        form.write(folder.resolve(form.fileName()));
        return Combined.toWorkbook(
                folder, List.of(options), InputStream.nullInputStream(), new ByteArrayOutputStream());
    }

    @Test
    void labelsAndSectionNamesStayText() throws IOException {
        List<String> labels = List.of("=1+1", "<b>Окна</b>", "[101] * 2", "{{total}}", "a: 'b' #c; \"d\"");
        Topic topic = new Topic("=2+2 <i>", "Итого", "Заявки", "Оплачено", "", labels);

        Combined combined = combine(section(topic, 200, labels), "--yes");

        assertThat(combined.exitCode()).as(combined.errors()).isZero();
        assertThat(combined.json().path("warnings")).isEmpty();
        List<String> texts = new ArrayList<>();
        try (InputStream in = OfficeSchemas.valid(root.resolve("forms.xlsx"));
                XSSFWorkbook book = new XSSFWorkbook(in)) {
            book.forEach(sheet -> sheet.forEach(row -> row.forEach(cell -> {
                assertThat(cell.getCellType()).isNotEqualTo(CellType.FORMULA);
                texts.add(cell.toString());
            })));
        }
        assertThat(texts).containsAll(labels).contains("Раздел 2. =2+2 <i>", "=1+1, 201");
    }

    @Test
    @Timeout(60)
    void aFormFarPastTheLimitIsRefusedWithTheCause() throws IOException {
        List<String> labels =
                IntStream.range(0, 3_000).mapToObj(i -> "Маршрут " + i).toList();
        Topic topic = GeneratedForms.TOPICS.get(1);
        combine(section(topic, 200, topic.parts()), "--yes", "--save-contract", "forms.odcs.yaml");

        Combined combined = combine(section(topic, 200, labels), "--yes", "--contract", "forms.odcs.yaml");

        assertThat(combined.exitCode()).isEqualTo(3);
        assertThat(combined.json().path("refused")).singleElement().asString().contains("at most 200 lines");
    }
}
