package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.json.Json;
import io.landfall.drafting.preview.StoredFiles;
import io.landfall.drafting.preview.ZoneRequest;
import io.landfall.drafting.preview.ZoneRequest.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A dataset whose times have offsets, and whose contract has no zone. */
class ZoneNoticeTest {
    private static final String TYPE = "timestamp, logicalTypeOptions: {format: \"yyyy-MM-dd'T'HH:mmXXX\"}";

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @ValueSource(strings = {"", "additions"})
    void itsActionMovesStoredRowsToTheirWrittenMonths(String series) throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, series, true, "csv", TYPE)) {
            sales.send("a.csv", "1;2026-04-01T01:00+03:00;Tver;10", "2;2026-04-09T12:00+03:00;Tver;20");
            sales.correct("a.csv", 2, "amount", "11");
            assertThat(firstTimes(sales)).containsExactly("2026-03-31T22:00");
            Notice notice = notice(sales).orElseThrow();
            String changes = Json.text(List.of(notice.change().orElseThrow()));
            assertThat(notice.text().english()).contains("In UTC+03:00", "Rows 1 → 2", "Rows 1 → 0");
            assertThat(sales.ask("try", "changes", changes).message()).contains("Rows 1 → 2");

            sales.order("edit", "changes", changes);

            assertThat(firstTimes(sales)).containsExactly("2026-04-01T01:00");
            assertThat(sales.amounts()).isEqualTo("11 20");
            assertThat(notice(sales)).isEmpty();
        }
    }

    @Test
    void comesOnlyWhenAMonthWouldChangeAndEndsWhenTheZoneIsKept() throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, "additions", true, "csv", TYPE)) {
            sales.send("a.csv", "1;2026-01-15T23:00-05:00;Albany;10");
            assertThat(notice(sales)).isEmpty();

            sales.send("b.csv", "2;2026-06-30T23:30-04:00;Albany;20");
            Notice notice = notice(sales).orElseThrow();
            assertThat(notice.change().orElseThrow().text()).isEqualTo("America/New_York");

            sales.order("edit", "changes", Json.text(List.of(notice.keep())));
            assertThat(notice(sales)).isEmpty();
            assertThat(firstTimes(sales)).containsExactly("2026-01-16T04:00", "2026-07-01T03:30");
        }
    }

    /** Through JSON, as the worker answers. */
    private static Optional<Notice> notice(CorrectedSales sales) throws Exception {
        ZoneRequest request = ZoneRequest.of(new StoredFiles(sales.store()).contract(CorrectedSales.DATASET))
                .orElseThrow();
        return Json.read(Json.bytes(request.carryOut(sales.store())), ZoneRequest.Found.class)
                .notice();
    }

    private static List<String> firstTimes(CorrectedSales sales) throws Exception {
        return sales.history().state().counting().stream()
                .map(version -> version.facts().span().orElseThrow().first().toString())
                .sorted()
                .toList();
    }
}
