package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Today is 1 March 2026. */
class DuePeriodsTest {

    @TempDir
    private Path folder;

    private Offices offices(int months) throws Exception {
        String yaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: climate-daily
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: day, logicalType: date}
                      - {name: amount, logicalType: number}
                      - {name: item, logicalType: string}
                      - {name: office, logicalType: string, customProperties: [{property: landfall.fromTitle, value: Office}]}
                customProperties:
                  - {property: landfall.reading, value: ask}
                  - {property: landfall.fixedForm, value: {by: [item], months: %d}}
                  - property: landfall.senders
                    value:
                      - {name: North, column: office, equalTo: North}
                      - {name: South, column: office, equalTo: South, until: 2025-11}
                      - {name: West, column: office, equalTo: West}
                """.formatted(months);
        Offices offices = new Offices(folder, yaml);
        offices.sql("alter table landfall.climate_daily add item text default 'Wages', add office text");
        return offices;
    }

    private static String home(Offices offices) throws Exception {
        offices.look();
        offices.ask("GET", "/", ""); // asks for the totals
        offices.look();
        return offices.ask("GET", "/", "").body().replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ");
    }

    @Test
    void sendersOweTheMonthsFromTheirFirstToTheirLastEvenIfNoOneHasSentThem() throws Exception {
        try (Offices offices = offices(1)) {
            offices.store("a.csv", "North", "2025-10-31", 1, 1);
            offices.store("b.csv", "South", "2025-10-31", 1, 1);
            offices.store("c.csv", "North", "2025-12-31", 1, 1);
            offices.store("d.csv", "West", "2025-12-31", 1, 1);

            assertThat(home(offices))
                    .contains(
                            "North : no file for November 2025, January 2026, February 2026 The",
                            "South : no file for November 2025 The",
                            "West : no file for January 2026, February 2026 The");
        }
    }

    @Test
    void aQuarterlyFormIsOwedEveryThirdMonth() throws Exception {
        try (Offices offices = offices(3)) {
            offices.store("a.csv", "North", "2025-06-30", 1, 1);

            assertThat(home(offices)).contains("North : no file for September 2025, December 2025 The");
        }
    }
}
