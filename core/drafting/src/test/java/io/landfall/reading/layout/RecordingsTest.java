package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingsTest {
    private static final String SETTINGS =
            "LabVIEW Measurement\t\nSeparator\tTab\nX_Columns\tNo\n***End_of_Header***\n";

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.txt", Reading.utf8(text))).contract();
    }

    private static Reading read(String text) throws IOException {
        return Reading.of(draft(text), text);
    }

    private static String segment(String clock, String steps, String rows) {
        return ("|\nChannels|2\nDate|2026/04/01|2026/04/01\nTime|" + clock + "|" + clock
                        + "\nY_Unit_Label|bar|V\nX0|0|0\nDelta_X|" + steps
                        + "\n***End_of_Header***\nX_Value|Inlet|Pump|Comment\n" + rows)
                .replace('|', '\t');
    }

    @Test
    void givesTheSamplesOfLabviewUnitsAndTimesAcrossSegments() throws IOException {
        String text = SETTINGS
                + segment("09:00:00,5", "0,125|0,125", "|1,250|2,5\n|1,750|3,5|a\\2Cb\n")
                + segment("09:00:03", "0,125|0,125", "|1,125|4,5\n");
        assertThat(read(text).rows()).containsExactly("0|1.25|2.5|", "0.125|1.75|3.5|a,b", "2.5|1.125|4.5|");
        assertThat(draft(text).columns())
                .map(column -> column.unit().orElse(""))
                .containsExactly("s", "bar", "V", "");
        assertThatThrownBy(() -> Reading.of(draft(text), text.replace("bar", "psi")))
                .hasMessageContaining("'Inlet (bar)' in psi");
    }

    @Test
    void keepsTheClockOfAnAppendedRunInItsLaterSegments() throws IOException {
        String run = SETTINGS
                + segment("09:00:00", "1|1", "|1.5|2.5\n")
                + segment("09:00:01", "1|1", "|3.5|4.5\n").replace("X0\t0\t0", "X0\t1\t1");

        assertThat(read(run + run.replace("09:00", "09:02")).rows())
                .containsExactly("0|1.5|2.5|", "1|3.5|4.5|", "120|1.5|2.5|", "121|3.5|4.5|");
    }

    @Test
    void takesNoRepeatedNamesForASample() throws IOException {
        String text = SETTINGS + segment("", "1|1", "|1.5|2.5\nX_Value|Inlet|Pump|Comment\n|3.5|4.5\n");

        assertThat(read(text).rows()).containsExactly("0|1.5|2.5|", "1|3.5|4.5|");
    }

    @Test
    void givesAChannelWithAnotherRateItsOwnTimeAndKeepsTimeAfterABadLine() throws IOException {
        Reading reading = read(SETTINGS + segment("", "0.1|0.3", "|1.5|2.5\n|1|2|3|4\n|3.5|4.5\n"));
        assertThat(reading.rows()).containsExactly("0|1.5|0|2.5|", "0.2|3.5|0.6|4.5|");
        assertThat(reading.rejected()).isOne();
    }

    @Test
    void readsLabviewAsDelimitedTextIfTheContractSaysSo() throws IOException {
        DatasetContract released = Reading.contract(
                "{name: inlet, physicalName: Inlet, logicalType: number}, {name: pump, physicalName: Pump, logicalType: number}",
                "reading: ask");
        assertThat(Reading.of(released, SETTINGS + segment("", "1|1", "|1.5|2.5|\n|3.5|4.5|\n"))
                        .rows())
                .containsExactly("1.5|2.5", "3.5|4.5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"#hh:mm:ss;ft;%;psi", "hh:mm:ss;ft;%;psi", "Bench 4\n;[ft];[%];[psi]"})
    void keepsUnitsAboveTheHeaderAndMakesChannelsNumbers(String units) throws IOException {
        String first = units + "\nClock;Level;Valve;Boost\n08:00:01;4.5;0;\n08:00:02;5.5;0;\n08:00:03;7.5;0;\n";
        DatasetContract contract = draft(first);
        assertThat(contract.columns()).map(column -> column.unit().orElse("")).containsExactly("", "ft", "%", "psi");
        assertThat(Reading.of(contract, first + "08:00:04;8.5;2.5;1.50\n").rows())
                .endsWith("08:00:04|8.5|2.5|1.5");
        assertThat(Reading.question(contract, first.replace("ft", "m")).kind()).isEqualTo(Question.Kind.UNIT);
    }

    @Test
    void notesALastValueThatMayBeCut() throws IOException {
        String whole = "Probe,Depth\na,12.25\nb,13.50\nc,14.75";
        DatasetContract contract = draft(whole);
        assertThat(Reading.of(contract, whole).notes()).isEmpty();
        assertThat(Reading.of(contract, whole + "\nd,15\n").notes()).isEmpty();
        assertThat(Reading.of(contract, whole + "\nd,15.2").notes())
                .singleElement()
                .asString()
                .contains("line 5", "15.2");
    }

    @Test
    void asksWhetherAStopwatchHasMinutes() throws IOException {
        String text = "Elapsed,Flow\n00:47,1.5\n01:02,2.5\n01:17,3.25\n";
        assertThat(Reading.answered(draft(text), text, 0).rows()).endsWith("00:01:17|3.25");
        assertThat(Reading.answered(draft(text), text, 1).rows()).endsWith("01:17:00|3.25");
        assertThat(read(text.replace("Elapsed", "Elapsed (mm:ss)")).rows()).endsWith("00:01:17|3.25");
        assertThat(read(text + "41:00,4.5\n1:00:02,5.5\n").rows()).endsWith("00:41:00|4.5", "01:00:02|5.5");
        assertThat(read(text + "23:45,4.5\n").rows()).endsWith("23:45:00|4.5");
    }

    @Test
    void takesTheNamesOfPlaceholdersFromTheLineAbove() throws IOException {
        String text =
                "Word,flow,head\nFrame,[none],[none],state,mode,pump\n1,2.5,3.5,on,a,p\n2,4.5,5.5,off,b,q\n3,6.5,7.5,on,c,r\n";
        assertThat(draft(text).columns())
                .map(Column::source)
                .containsExactly("Frame", "flow", "head", "state", "mode", "pump");
        assertThat(read(text).rows()).startsWith("1|2.5|3.5|on|a|p");
    }
}
