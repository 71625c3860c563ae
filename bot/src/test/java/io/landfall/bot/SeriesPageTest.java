package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.drafting.preview.SeriesRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeriesPageTest {
    private static final String SERIES = Offices.PAGE + "/series";

    @Test
    void theOverviewAsksAboutTheSeriesOnceThreeFilesContradictIt(@TempDir Path folder) throws Exception {
        try (Offices offices =
                new Offices(folder, Offices.CONTRACT + "  - {property: landfall.series, value: additions}\n")) {
            SeriesRequest.Answer answer = new SeriesRequest.Answer(
                    Message.text("all so far, 9 rows"), Edit.of("", Attribute.SERIES, Map.of("kind", "cumulative")));
            offices.lone.worker.answer(
                    SeriesRequest.class, any -> new SeriesRequest.Found(Message.text("Which?"), List.of(answer)));
            ScriptedFiles files = new ScriptedFiles(offices);
            Version first = files.stored("North/a.csv", "North", 20);
            assertThat(get(offices, Offices.PAGE + "/overview")).doesNotContain(SERIES);
            assertThat(get(offices, "/files/" + first.id())).contains("no row counts twice");

            files.waiting("North/b.csv", "North", first);
            files.waiting("North/c.csv", "North", first);
            assertThat(get(offices, SERIES)).contains("data-etag").doesNotContain("<button");

            files.waiting("North/d.csv", "North", first);
            assertThat(get(offices, Offices.PAGE + "/overview")).contains(SERIES);
            assertThat(get(offices, SERIES).replace("&#34;", "'"))
                    .contains("Which?", "all so far, 9 rows", "'set':'series','to':{'kind':'cumulative'}");
        }
    }

    private static String get(Offices offices, String path) throws Exception {
        offices.look();
        return offices.ask("GET", path, "").body();
    }
}
