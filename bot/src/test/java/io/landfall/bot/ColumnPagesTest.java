package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.chat.Browser;
import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormSchedule;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.totals.figure.FormColumns;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColumnPagesTest {
    private static final String FORM = Offices.PAGE + "/forms/board";

    @Test
    @Tag("heavy")
    void aPersonConfirmsTheProposedFiguresOfAWorkbook(@TempDir Path folder) throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT);
                Browser browser = Browser.start(folder.resolve("profile"), false)) {
            save(offices);
            assertThat(offices.ask("POST", FORM + "/columns", "version=1&column-1=SUM([Amont])")
                            .body())
                    .startsWith("Amount: ")
                    .contains("Amont");
            assertThat(offices.ask("POST", FORM + "/columns", "version=1&column-1=[Cost]")
                            .body())
                    .contains("is no figure");
            assertThat(offices.ask("POST", FORM + "/columns", "version=0").body())
                    .contains("changed meanwhile");

            browser.driver().get(offices.address(FORM + "/pages"));
            browser.await("#column-figures", "<b>Twice</b>");
            assertThat(PageFit.problems(browser, "form-columns")).isEmpty();
            browser.await("[name=column-2]").sendKeys("2 * SUM([Amount])\n");

            Eventually.holds(() -> !offices.commands().isEmpty());
            String upload =
                    FormStore.uploadPath(offices.commands().get(0).arguments().getOrDefault("upload", ""));
            FormColumns chosen = FormColumns.in(
                            FormArchive.unzip(offices.hdfs.read(upload).orElseThrow()))
                    .orElseThrow();
            assertThat(chosen.isConfirmed()).isTrue();
            assertThat(chosen.columns())
                    .extracting(FormColumns.Choice::figure)
                    .containsExactly("SUM([Amount])", "2 * SUM([Amount])");
        }
    }

    private static void save(Offices offices) throws Exception {
        List<FormColumns.Choice> columns = List.of(
                new FormColumns.Choice(1, "Amount", false, false, ""),
                new FormColumns.Choice(2, "<b>Twice</b>", false, false, ""));
        FormArchive archive = new FormColumns(columns, List.of("Tax"), false).addedTo(new FormArchive(Map.of()));
        offices.lone.bot.parts.hdfs.writeNew(FormStore.archivePath("0"), archive.zip());
        offices.hdfs.write(
                FormStore.entryPath(1),
                new FormVersion(
                        Offices.DATASET,
                        "board",
                        1,
                        FormVersion.Step.UPLOADED,
                        "Board",
                        "0",
                        archive.names(),
                        Optional.empty(),
                        true,
                        FormSchedule.NONE,
                        "c1",
                        "web",
                        Instant.EPOCH));
        offices.look();
    }
}
