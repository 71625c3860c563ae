package io.landfall.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Continues the work of {@code build/fixture/checks.sh}. Expected values are sums of its rows. */
record CheckedData(RestoredSystem system) {

    /** Releases before 1.3 had no checks or figures. */
    static boolean isIn(ReleaseFixture release) {
        return release.isAtLeast("1.3.0");
    }

    void check() throws Exception {
        checkWhatWasStored();
        checkForms();
        system.succeed("answer", "tills", "add");
        system.awaitValue("SELECT count(day) || ' ' || sum(amount) FROM tills", "30 4022");
    }

    private void checkWhatWasStored() throws Exception {
        for (String dataset : List.of("tills", "costs", "parcels", "valves")) {
            system.succeed("verify", dataset, "--from", "2000-01-01", "--to", "2100-01-01");
        }
        assertThat(system.succeed("status", "--file", "tills/journal.csv", "--json"))
                .contains("OWN_TOTAL");
        assertThat(ReleaseTrial.json(system.script().call("status", "--json").out())
                        .path("questions"))
                .filteredOn(waiting -> waiting.toString().contains("station.csv"))
                .extracting(waiting -> waiting.at("/question/recommendation").asInt())
                .containsExactly(-1);
    }

    /** In UTC, the first parcel was sent in March. */
    private void checkForms() throws Exception {
        for (String form : List.of("tills/forms/marked", "costs/forms/unmarked", "parcels/forms/ranking")) {
            assertThat(system.page("POST", "/datasets/" + form + "/make", "").statusCode())
                    .as(form)
                    .isEqualTo(200);
        }
        assertThat(ReleaseTrial.text(system.awaitReport("parcels", "docx")))
                .contains("1. April 2024 145.00", "2. March 2024 105.00");
        assertThat(cells(system.awaitReport("tills", "xlsx"))).contains("We took 2,088 in all");
        assertThat(cells(system.awaitReport("costs", "xlsx"))).contains("<v>1800", "<v>680");
    }

    /** The XML of a workbook's sheets and texts. */
    private static String cells(Path workbook) throws IOException {
        StringBuilder xml = new StringBuilder();
        try (ZipFile zip = new ZipFile(workbook.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches("xl/(worksheets/\\w+|sharedStrings)\\.xml")) {
                    xml.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return xml.toString();
    }
}
