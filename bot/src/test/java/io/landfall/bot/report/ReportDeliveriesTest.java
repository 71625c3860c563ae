package io.landfall.bot.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.event.EventData;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportDeliveriesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1 | en | Run 7.pdf", "2 | en | Run 7, version 2.pdf", "3 | ru | Run 7, версия 3.pdf"})
    void aLaterRevisionHasAnotherNameThanTheFirst(int revision, String language, String name) {
        EventData.Document document = new EventData.Document("pdf", "rig/a.pdf", 5, "0".repeat(64));
        EventData.ReportReady report = new EventData.ReportReady(
                "r",
                "rig",
                "protocol",
                Optional.empty(),
                LocalDate.EPOCH,
                LocalDate.EPOCH,
                "Run 7",
                "Run 7",
                revision,
                List.of(document),
                Optional.empty());

        assertThat(ReportDeliveries.name(report, document, Texts.in(language))).isEqualTo(name);
    }
}
