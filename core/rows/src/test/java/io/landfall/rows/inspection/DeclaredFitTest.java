package io.landfall.rows.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Table;
import io.landfall.format.container.Container;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.reading.decision.Surroundings;
import io.landfall.reading.landed.Inspection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which files need no search for their layout. */
class DeclaredFitTest {
    private static final DatasetContract KILN = ContractReader.read("kiln", """
            apiVersion: v3.1.0
            kind: DataContract
            id: kiln
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: batch, logicalType: string}
                  - {name: heat, logicalType: number}
                  - name: grade
                    logicalType: string
                    customProperties: [{property: landfall.formula, value: 'IF([heat] > 400, [batch], NULL)'}]
            """.getBytes(StandardCharsets.UTF_8));

    @Test
    void aComputedColumnIsNoGapInARow() throws IOException {
        assertThat(fits("batch,heat\nred,310\nblue,450\ngrey,520\n")).isTrue();
        assertThat(fits("batch,heat\nred,310\nblue,450\n,760\n")).isFalse();
    }

    @Test
    void aWordAmongWholeNumbersRaisesADoubtAndATypingErrorDoesNot() throws IOException {
        DatasetContract rooms = ContractReader.read("rooms", """
                apiVersion: v3.1.0
                kind: DataContract
                id: rooms
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: guest, logicalType: string}
                      - {name: room, logicalType: integer}
                customProperties:
                  - {property: landfall.reading, value: ask}
                  - {property: landfall.series, value: additions}
                  - {property: landfall.overview, value: {sums: []}}
                """.getBytes(StandardCharsets.UTF_8));

        assertThat(fits(rooms, "guest,room\nG1,31\nG2,4o7\nG3,52\n")).isTrue();
        assertThat(fits(rooms, "guest,room\nG1,31\nG2,attic\nG3,52\n")).isFalse();
    }

    @Test
    void aRejectedRowWithItsDateAndAllItsTextsIsNoRemark() throws IOException {
        DatasetContract trips = ContractReader.read("trips", """
                apiVersion: v3.1.0
                kind: DataContract
                id: trips
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: day, logicalType: date, required: true}
                      - {name: van, logicalType: string}
                      - {name: town, logicalType: string}
                      - {name: km, logicalType: number, required: true}
                      - {name: toll, logicalType: number}
                """.getBytes(StandardCharsets.UTF_8));
        String text = "day,van,town,km,toll\n2026-05-04,V1,Gap,7,1\nROW\n2026-05-06,V1,Apt,9,2\n";

        assertThat(fits(trips, text.replace("ROW", "2026-05-05,V2,Pau,,"))).isTrue();
        assertThat(fits(trips, text.replace("ROW", "2026-05-05,Total,Pau,,"))).isFalse();
        assertThat(fits(trips, text.replace("ROW", "2026-05-05,,,,"))).isFalse();
    }

    @Test
    void aTextHasItsOwnFieldsLinesAndRowsWhateverCameBefore() throws IOException {
        Inspection first = fitted(KILN, "batch,heat\nred,310\nblue,450\n").orElseThrow();
        Inspection longer =
                fitted(KILN, "batch,heat\nred,310\nblue,450\ngrey,520\n").orElseThrow();
        Inspection swapped = fitted(KILN, "heat,batch\n310,red\n450,blue\n").orElseThrow();
        Inspection withGap = fitted(KILN, "heat,batch\n310,red\n\n450,blue\n").orElseThrow();

        assertThat(first.ranges().get(0).rows()).isEqualTo(2);
        assertThat(longer.ranges().get(0).rows()).isEqualTo(3);
        assertThat(table(longer).fields().columnOfField()).containsExactly(0, 1);
        assertThat(table(swapped).fields().columnOfField()).containsExactly(1, 0);
        assertThat(table(swapped).lines().leftOut()).isEmpty();
        assertThat(table(withGap).lines().leftOut()).hasSize(1);
    }

    @Test
    void aShortLastNumberRaisesADoubtOnlyIfAllOthersHaveDecimals() throws IOException {
        assertThat(fits("batch,heat\nred,310.25\nblue,450.75\ntan,380.15\ngrey,52"))
                .isFalse();
        assertThat(fits("batch,heat\nred,310\nblue,450.75\ntan,380.15\ngrey,52"))
                .isTrue();
    }

    @Test
    void aShortLastNumberRaisesADoubtWhereverTheLastBatchBegins() throws IOException {
        // 25,600 rows of 16 bytes fill a block.
        for (int rows = 25_598; rows <= 25_602; rows++) {
            String text = "batch,heat\n" + numbered(rows, "b%07d,%03d.25\n");

            assertThat(fits(text + "grey,52.25")).as("%d whole rows", rows).isTrue();
            assertThat(fits(text + "grey,52")).as("%d rows and a cut one", rows).isFalse();
        }
    }

    @Test
    void aLabelIsFoundAmongManyTextsThatOnlyLookSuspect() throws IOException {
        String names = numbered(20_000, "(lot %d),%d\n");

        assertThat(fits("batch,heat\n" + names + names.replace(",", ",1"))).isTrue();
        assertThat(fits("batch,heat\n" + names + "Total:,7\n" + names)).isFalse();
    }

    @Test
    void aLabelInQuotationMarksIsFoundAmongNamesThatEndInThem() throws IOException {
        String names = numbered(20_000, "\"Kiln \"\"Ash %d\"\"\",%d\n");

        assertThat(fits("batch,heat\n" + names + names.replace(",", ",1"))).isTrue();
        for (String label : new String[] {"North \"\"total\"\"", "North \"\"total:\"\"", "\"\"Total\"\""}) {
            assertThat(fits("batch,heat\n" + names + "\"" + label + "\",7\n" + names))
                    .as(label)
                    .isFalse();
        }
    }

    /** Rows with their number, and with a heat that is no sum of others. */
    private static String numbered(int rows, String format) {
        return IntStream.range(0, rows)
                .mapToObj(row -> String.format(Locale.ROOT, format, row, 501 + row * 37 % 400))
                .collect(Collectors.joining());
    }

    private static Table table(Inspection inspection) {
        return inspection.layout().orElseThrow().tables().get(0);
    }

    private static boolean fits(String text) throws IOException {
        return fits(KILN, text);
    }

    private static boolean fits(DatasetContract contract, String text) throws IOException {
        return fitted(contract, text).isPresent();
    }

    private static Optional<Inspection> fitted(DatasetContract contract, String text) throws IOException {
        BytesOriginal original = new BytesOriginal(text.getBytes(StandardCharsets.UTF_8));
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            DeclaredContent content = new DeclaredContent(contract, Long.MAX_VALUE);
            Inspection declared = content.inspect(container, new ZipContent(contract).data(container));
            return DeclaredFit.check(contract, original, content, declared, Surroundings.NONE, proof -> false);
        }
    }
}
