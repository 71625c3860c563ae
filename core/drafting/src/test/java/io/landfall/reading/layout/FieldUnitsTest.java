package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs whose channel has another unit. The expected values follow from the definitions of the units. */
class FieldUnitsTest {
    private static DatasetContract contract(String header, String unit, String... more) {
        Stream<String> usual =
                Stream.of("reading: ask", "series: additions", "report: {form: recording-summary, columns: {time: t}}");
        String columns = """
                {name: t, logicalType: number}, {name: n, logicalType: number},
                {name: x, physicalName: '%s', logicalType: number, logicalTypeOptions: {maximum: 5000},
                 customProperties: [{property: landfall.unit, value: '%s'}]}""".formatted(header, unit);
        return Reading.contract(columns, Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Inlet (bar)   | bar | Inlet (MPa)   | 8.17  | 81.7  | true
            Давление, бар | бар | Давление, кПа | 250,5 | 2.505 | true
            Road speed    | m/s | Road speed [km/h] | 90 | 25   | true
            Inlet (Bar)   | Bar | INLET (MPA)   | 8.17  | 81.7  | true
            Давление, бар | бар | ДАВЛЕНИЕ, КПА | 250,5 | 2.505 | true
            ALT_M         | m   | Alt_Ft        | 1000  | 304.8 | true
            alt_m         | m   | alt_ft        | 1000  | 304.8 | true
            Power (mW)    | mW  | Power (MW)    | 2e-9  | 2     | true
            Oil (°C)      | °C  | Oil (°F)      | 32    | 0     | false
            """)
    void offersToConvertAChannel(
            String header, String unit, String found, String value, String stored, boolean isRecommended)
            throws IOException {
        DatasetContract contract = contract(header, unit);
        String run = "t;" + found + ";n\n0;" + value + ";7\n1;;7\n";

        assertThat(Reading.question(contract, run).recommended().isPresent()).isEqualTo(isRecommended);
        assertThat(Reading.answered(contract, run, 0).rows()).containsExactly("0|7|" + stored, "1|7|");
    }

    @Test
    void appliesBoundsToConvertedValuesAndConvertsOnlyIfWanted() throws IOException {
        DatasetContract contract = contract("Load", "N");
        String run = "t,n,Load\ns,rpm,kN\n0,7,1.5\n1,7,6\n";

        Reading converted = Reading.answered(contract, run, 0);
        assertThat(converted.rows()).containsExactly("0|7|1500");
        assertThat(converted.rejected()).isOne();
        assertThat(converted.notes()).anyMatch(note -> note.contains("convert kN to N"));
        assertThat(Reading.answered(contract, run, 1).rows()).containsExactly("0|7|1.5", "1|7|6");
        assertThat(Reading.answered(contract("Load (N)", "N"), "t,n,Load (kN)\n0,7,1.5\n", 1)
                        .rows())
                .containsExactly("0|7|");
    }

    @ParameterizedTest
    @CsvSource({"Inlet (bar), bar, Inlet (kPa)", "alt_m, m, alt_ft"})
    void doesNotOfferAnotherChannelAsANewName(String header, String unit, String found) throws IOException {
        String columns = """
                {name: t, logicalType: number},
                {name: x, physicalName: '%s', logicalType: number, customProperties: [{property: landfall.unit, value: '%s'}]}""".formatted(header, unit);
        DatasetContract withoutSeries =
                Reading.contract(columns, "reading: ask", "report: {form: recording-summary, columns: {time: t}}");

        assertThat(Reading.answered(withoutSeries, "t," + found + "\n0,100\n1,700\n", 1)
                        .rows())
                .containsExactly("0|", "1|");
    }

    @Test
    void makesNoReadingOfThePlaceholderOfADeadSensor() throws IOException {
        String run = "t,n,Inlet (kPa)\n0,7,250\n1,7,-9999\n2,7,-9999.90\n3,7,-50\n";

        assertThat(Reading.answered(contract("Inlet (bar)", "bar"), run, 0).rows())
                .containsExactly("0|7|2.5", "1|7|", "2|7|", "3|7|-0.5");
    }

    @Test
    void convertsRecordsToTheUnitThatTheContractScales() throws IOException {
        DatasetContract contract = contract("U (mV)", "V", "preprocess: [{step: scale, column: x, factor: 0.001}]");

        assertThat(Reading.answered(contract, "{\"t\": 0, \"n\": 7, \"U (V)\": 3.8}\n", 0)
                        .rows())
                .containsExactly("0|7|3.8");
    }

    @Test
    void leavesOtherChannelsAndQuantitiesAlone() throws IOException {
        for (String found : List.of("Outlet (MPa)", "Inlet (kg)", "Inlet (mPa)")) {
            assertThat(Reading.of(contract("Inlet (bar)", "bar"), "t,n," + found + "\n0,7,2\n")
                            .rows())
                    .containsExactly("0|7|");
        }
    }
}
